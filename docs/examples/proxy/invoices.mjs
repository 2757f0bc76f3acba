// Issues invoice numbers without a gap or a repeat. Start it twice: one process leads, and the other stands by.

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";

const TTL_MS = 6000;
const WAIT_MS = 10000;
const TRANSIENT = /^(UNREACHABLE|IN_DOUBT|OVERLOADED|RECOVERING|TOO_MANY_CONNECTIONS) /;

function connect(timeoutMs) {
  const { FG_HOST = "127.0.0.1", FG_PORT = "7379", FG_USER, FG_SECRET, FG_CA } = process.env;
  const db = new Redis({
    host: FG_HOST,
    port: Number(FG_PORT),
    username: FG_USER,
    password: FG_SECRET,
    tls: FG_CA ? { ca: readFileSync(FG_CA) } : undefined,
    connectTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    retryStrategy: () => 200,
    // The library would resend any command, even after the lease has ended. Make it fail instead.
    autoResendUnfulfilledCommands: false,
    maxRetriesPerRequest: 0,
  });
  return db.on("error", (error) => console.error(`connection: ${error.message}`));
}

/** Calls request again after a broken connection or a transient error. The library reconnects. */
async function repeat(request, mayRepeat) {
  while (true) {
    try {
      return await request();
    } catch (error) {
      const isBroken = error.name === "MaxRetriesPerRequestError";
      if (!(isBroken || TRANSIENT.test(error.message)) || !mayRepeat()) throw error;
      console.error(`repeating after: ${isBroken ? "a broken connection" : error.message}`);
      await sleep(200);
    }
  }
}

class Lock {
  #db = connect(WAIT_MS + 5000);
  #deadline = 0;
  #hasEnded = false;

  /** Waits for the lock, and then renews it in the background until it is released or lost. */
  static async acquire(name) {
    const lock = new Lock();
    while (!(await repeat(() => lock.#acquire(name), () => true)));
    lock.#keep();
    return lock;
  }

  isHeld() {
    return !this.#hasEnded && performance.now() < this.#deadline;
  }

  /** Sends a command that is safe to repeat, until it gets a reply or the lease ends. */
  call(...command) {
    return repeat(() => this.#db.call(...command), () => this.isHeld());
  }

  async release() {
    this.#hasEnded = true;
    await this.call("FG.RELEASE", this.ticket).finally(() => this.#db.disconnect());
  }

  async #acquire(name) {
    const grant = await this.#db.call("FG.ACQUIRE", name, TTL_MS, "WAIT", WAIT_MS);
    if (grant === null) return false;
    [this.ticket, this.token, this.nextOffset] = grant; // The token stays a string: it may not fit into a Number.
    await this.#renew(this.#db); // The lease began at an unknown time during the wait, so renew it to get a deadline.
    return true;
  }

  async #renew(db) {
    const sent = performance.now(); // Monotonic, and before the request, because the reply may be delayed.
    const [remainingMs, ticket] = await db.call("FG.RENEW", this.ticket);
    this.ticket = ticket;
    this.#deadline = sent + 0.9 * remainingMs; // With a margin for clock drift.
  }

  async #keep() {
    const db = connect(TTL_MS / 3); // On its own connection, a renewal never waits for a slow command.
    try {
      while (true) {
        await sleep(TTL_MS / 3);
        if (!this.isHeld()) return;
        await repeat(() => this.#renew(db), () => this.isHeld());
      }
    } catch (error) {
      console.error(`cannot renew: ${error.message}`);
    } finally {
      this.#hasEnded = true;
      db.disconnect();
    }
  }
}

async function main(name = "invoices") {
  console.log("standing by");
  const lock = await Lock.acquire(name);
  await lock.call("FG.TRIM", lock.ticket, 0); // Removes nothing, and keeps the records from retention.

  // The fence is raised, so no earlier holder can add a record. Rebuild the state from theirs.
  let offset = 0;
  let invoice = 1000;
  while (offset < lock.nextOffset) {
    const records = await lock.call("FG.READ", name, offset, "COUNT", 1000);
    if (records.length === 0) throw new Error(`the log ends at offset ${offset}, before ${lock.nextOffset}`);
    for (const [recordOffset, _token, payload] of records) {
      offset = recordOffset + 1;
      invoice = Number(payload);
    }
  }
  console.log(`leading with token ${lock.token}`);

  let isStopping = false;
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => (isStopping = true));
  while (!isStopping) {
    if (!lock.isHeld()) throw new Error("the lease is lost");
    console.log(`preparing ${invoice + 1}`);
    await sleep(500); // The work. If the process is paused here and loses the lock, the append is refused.
    console.log(`appending ${invoice + 1}`);
    await lock.call("FG.APPEND", lock.ticket, offset, invoice + 1); // With an offset, a repeat is stored only once.
    offset++;
    invoice++;
  }
  await lock.release();
}

main(process.argv[2]).catch((error) => {
  console.error(`stopped: ${error.message}`);
  process.exit(1);
});

import type { Connection } from "./connection.js";
import type { Words } from "./resp.js";
import { now } from "./runtime.js";

/**
 * The connection for leases that a gate has left. A new one needs a login, which overloaded servers may not check
 * within a TTL. Until it is ready, renewals are also sent on the former one.
 *
 * Without leases to renew it keeps nothing, because a connection takes a slot of its proxy.
 */
export class FormerConnection {
  #connection: Connection | undefined;
  #leases = 0;

  get connection(): Connection | undefined {
    return this.#connection?.isClosed ? undefined : this.#connection;
  }

  addLease(): void {
    this.#leases++;
  }

  removeLease(): void {
    if (--this.#leases === 0) {
      this.drop();
    }
  }

  /** Returns whether it keeps the connection. */
  offer(connection: Connection): boolean {
    if (this.#leases === 0 || !connection.isReady || connection.isClosed) {
      return false;
    }
    this.drop();
    this.#connection = connection;
    return true;
  }

  drop(): void {
    this.#connection?.drain();
    this.#connection = undefined;
  }
}

export interface Renewal {
  readonly reply: unknown;
  readonly sentAt: number;
}

/** One renewal on the former connection. It outlasts an attempt at a new one, which may fail sooner. */
export class RenewalCopy {
  #success: Promise<Renewal | undefined> | undefined;

  constructor(
    private readonly former: FormerConnection,
    private readonly words: Words,
    private readonly deadline: number,
  ) {}

  /** Awaits a handshake. It returns the renewal instead if that succeeds first. */
  async race(handshake: Promise<void>): Promise<Renewal | undefined> {
    const ready = handshake.then(() => undefined);
    const { connection } = this.former;
    if (connection) {
      this.#success ??= this.#send(connection);
    }
    return this.#success ? Promise.race([this.#success.then((renewal) => renewal ?? ready), ready]) : ready;
  }

  async #send(connection: Connection): Promise<Renewal | undefined> {
    const sentAt = now();
    try {
      return { reply: await connection.send(this.words, { timeoutMs: this.deadline - sentAt }, false), sentAt };
    } catch {
      this.#success = undefined;
      return undefined;
    }
  }
}

// Runs the scenarios' operations with the installed package. The protocol is described in ../../scenarios/client.py.
import assert from "node:assert";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { connect, FencegateError, Gate } from "fencegate";

const locks = new Map();
const sets = new Map();
const finishes = new Map();
let gate;
let gateUrl;
let redis;

const print = (message) => console.log(JSON.stringify(message));
const milliseconds = (seconds) => (seconds === undefined ? undefined : seconds * 1000);
const describe = (record) => [record.offset, String(record.payload), record.bookmark];
const concurrently = async (name, tasks, task) =>
  Promise.all(Array.from({ length: tasks }, (_, index) => task(`${name}/${index}`)));

const seconds = () => Number(process.hrtime.bigint()) / 1e9;
const waitOf = ({ timeout, cancel_after }) => ({
  timeoutMs: milliseconds(timeout),
  signal: cancel_after === undefined ? undefined : AbortSignal.timeout(cancel_after * 1000),
});
const reportLoss = (name, { signal }) =>
  signal.addEventListener("abort", () => print({ id: `lost ${name}`, result: signal.reason.verdict }));
const kindOf = (error) => (error instanceof FencegateError ? error.name.replace(/Error$/, "") : "Other");
const increment = async (held) => held.write(String(Number(await gate.last(held.name)) + 1));

const operations = {
  async connect({ url }) {
    gate = await connect((gateUrl = url));
  },
  create({ url }) {
    gate = new Gate((gateUrl = url));
  },
  async lock({ name, ttl, minimum_hold, renew, ...wait }) {
    const held = await gate.lock(name, {
      ttlMs: milliseconds(ttl),
      minimumHoldMs: milliseconds(minimum_hold),
      renew,
      ...waitOf(wait),
    });
    reportLoss(name, held);
    locks.set(name, held);
    return String(held.token);
  },
  async permit({ name, permits, ttl, ...wait }) {
    const permit = await gate.semaphore(name, permits, { ttlMs: milliseconds(ttl) }).acquire(waitOf(wait));
    reportLoss(permit.name, permit);
    locks.set(permit.name, permit);
    return permit.slot;
  },
  change_permits: ({ name, permits, ...wait }) => gate.semaphore(name, permits).changePermits(waitOf(wait)),
  share({ name, permits, tasks }) {
    const semaphore = gate.semaphore(name, permits);
    const job = async (permit) => {
      const start = seconds();
      await increment(permit);
      return [start, seconds()];
    };
    return concurrently(name, tasks, () => semaphore.withPermit(job));
  },
  async lock_all({ name, names, ttl, ...wait }) {
    const set = await gate.lockAll(names, { ttlMs: milliseconds(ttl), ...waitOf(wait) });
    reportLoss(name, set);
    sets.set(name, set);
    return set.names;
  },
  nest({ name, inner }) {
    const acquires = {
      lock: () => gate.lock(`${name}/0`),
      set: () => gate.lockAll([name, `${name}/0`]),
      permit: () => gate.semaphore(name, 2).acquire(),
      change: () => gate.semaphore(name, 1).changePermits(),
    };
    return gate.semaphore(name, 2).withPermit(() => gate.semaphore(name, 2).withPermit(acquires[inner]));
  },
  leases: async ({ name }) => [...(await gate.leases(name)).keys()],
  write_member: ({ name, member, payload }) => sets.get(name).get(member).write(payload),
  holds_all: ({ name }) => sets.get(name).isHeld,
  release_all: ({ name }) => sets.get(name).release(),
  async count_all({ names, tasks }) {
    const job = (set) => Promise.all(names.map((name) => increment(set.get(name))));
    await concurrently("", tasks, () => gate.withLocks(names, job));
  },
  write: ({ name, payloads, if_next }) => locks.get(name).write(payloads, { ifNext: if_next }),
  write_each: ({ name, payloads }) =>
    Promise.all(payloads.map((payload) => locks.get(name).write(payload).catch(kindOf))),
  async send({ name, payloads }) {
    for (const payload of payloads) {
      await locks.get(name).send(payload);
    }
  },
  flush: ({ name }) => locks.get(name).flush(),
  extend: ({ name, ttl }) => locks.get(name).extend(milliseconds(ttl)),
  trim: ({ name, before }) => locks.get(name).trim(before),
  delete: ({ name }) => locks.get(name).delete(),
  is_held: ({ name }) => locks.get(name).isHeld,
  release: ({ name, wait }) => locks.get(name).release(wait === undefined ? undefined : { wait }),
  async read({ name, bookmark }) {
    const records = [];
    for await (const record of gate.read(name, { from: bookmark })) {
      records.push(describe(record));
    }
    return records;
  },
  async follow({ name, bookmark }) {
    for await (const record of gate.follow(name, { from: bookmark })) {
      print({ id: `record ${name}`, result: String(record.payload) });
    }
  },
  bookmark: ({ name }) => gate.bookmark(name),
  async feed({ name, bookmark }) {
    for await (const { records } of gate.feed(name, { from: bookmark })) {
      const result = records.map((record) => [record.kind, record.name, record.offset, String(record.payload)]);
      print({ id: `page ${name}`, result });
    }
  },
  feed_bookmark: ({ name }) => gate.feedBookmark(name),
  last: async ({ name }) => (await gate.last(name))?.toString(),
  holder: async ({ name }) => (await gate.holder(name))?.token.toString(),
  async inspect({ name }) {
    const holder = await gate.holder(name);
    const waiters = (await gate.waiters(name)).filter(({ isConnected }) => isConnected);
    return [holder, ...waiters].map((each) => [each.label, each.principal, (each.ageMs ?? each.waitedMs) / 1000]);
  },
  lead: ({ name, ttl, stubborn, closes }) =>
    gate.lead(
      name,
      async (held) => {
        print({ id: `elected ${name}`, result: String(held.token) });
        if (closes) {
          await gate.close();
        }
        try {
          await sleep(3_600_000, undefined, { signal: held.signal });
        } finally {
          if (stubborn) {
            print({ id: `stopping ${name}`, result: null });
            await new Promise((resolve) => finishes.set(name, resolve));
          }
        }
      },
      { ttlMs: milliseconds(ttl) },
    ),
  work({ name }) {
    const job = () => {
      print({ id: `working ${name}`, result: null });
      return new Promise((resolve) => finishes.set(name, resolve));
    };
    return gate.withLock(name, job, { ttlMs: 3_600_000 });
  },
  finish: ({ name }) => finishes.get(name)(),
  close_on_loss({ name }) {
    locks.get(name).signal.addEventListener("abort", async () => {
      await gate.close();
      print({ id: `closed ${name}`, result: null });
    });
  },
  async burst({ name, tasks, timeout }) {
    const cycle = (item) => gate.withLock(item, (held) => held.write("x"), { timeoutMs: milliseconds(timeout) });
    return (await concurrently(name, tasks, cycle)).length;
  },
  async lock_many({ name, tasks }) {
    locks.set(`${name}/*`, await concurrently(name, tasks, (item) => gate.lock(item)));
  },
  async release_many({ name }) {
    await Promise.all(locks.get(`${name}/*`).map((held) => held.release()));
  },
  follow_many: async ({ name, tasks }) => (await concurrently(name, tasks, (item) => gate.follow(item).next())).length,
  count: ({ name, tasks }) => concurrently(name, tasks, () => gate.withLock(name, increment)),
  block({ seconds }) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, seconds * 1000);
  },
  async fork({ name }) {
    const { stdout } = await promisify(execFile)(process.execPath, [import.meta.filename, gateUrl, name]);
    return JSON.parse(stdout);
  },
  async cycles({ count, port, scripts }) {
    redis ??= port && new (await import("ioredis")).Redis(port);
    const payload = Buffer.alloc(64);
    const times = [];
    for (let i = 0; i < count; i++) {
      const start = performance.now();
      if (port) {
        const token = await redis.evalsha(scripts[0], 1, "cycle", "owner");
        await redis.evalsha(scripts[1], 1, "cycle", token, payload);
        await redis.evalsha(scripts[2], 1, "cycle", "owner");
      } else {
        await gate.withLock("cycle", (held) => held.write(payload));
      }
      times.push((performance.now() - start) / 1000);
    }
    return times;
  },
  async misuse({ name }) {
    const held = locks.get(name);
    const calls = [
      held.write("a", "b"),
      held.write("a", { if_next: 9 }),
      gate.read(name, "start").next(),
      gate.lock(name, 5000),
      gate.lock(name, { timeoutMs: "5" }),
      gate.lock(name, { timeoutMs: null }),
      gate.lock(name, { ttlMs: "5000" }),
      gate.lock(name, { minimumHoldMs: true }),
      gate.lock(name, { renew: "false" }),
      gate.lock(name, { signal: new AbortController() }),
      gate.lock(name, new AbortController().signal),
      gate.withLock(name, Promise.resolve()),
      gate.lead(name, () => {}, { renew: false }),
      gate.lockAll(name),
      gate.lockAll([name, 7]),
      gate.lockAll([name], { renew: false }),
      gate.semaphore(name, 2).acquire({ ttlMs: 5000 }),
      (async () => gate.semaphore(name, "2"))(),
      gate.last(undefined),
      gate.holder(7),
      gate.bookmark("\ud800"),
      gate.read(name, { from: {} }).next(),
      held.write("a", { ifNext: "3" }),
      held.trim("1"),
      held.extend("5000"),
    ];
    return (await Promise.allSettled(calls)).every(({ reason }) => reason instanceof TypeError);
  },
  close: () => gate.close(),
};

async function run(request) {
  try {
    return { result: (await operations[request.op](request)) ?? null };
  } catch (error) {
    return { error: error.name === "TimeoutError" ? "Cancelled" : kindOf(error), message: error.message };
  }
}

if (process.argv[2]) {
  const [url, name] = process.argv.slice(2);
  await run({ op: "connect", url });
  const outcomes = [await run({ op: "lock", name, timeout: 0 }), await run({ op: "lock", name: `${name}/child` })];
  const { label } = await gate.holder(`${name}/child`);
  assert(label.endsWith(`:${process.pid}`), label);
  await run({ op: "release", name: `${name}/child` });
  await gate.close();
  print(outcomes.map(({ error }) => error ?? "ok"));
} else {
  const lines = createInterface({ input: process.stdin });
  lines.on("line", async (line) => {
    const request = JSON.parse(line);
    print({ id: request.id, ...(await run(request)) });
  });
  await once(lines, "close");
  redis?.disconnect();
}

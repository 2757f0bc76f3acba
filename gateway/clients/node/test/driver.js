// Runs the scenarios' operations with the installed package. The protocol is described in ../../scenarios/client.py.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { connect, FencegateError } from "fencegate";
import { Redis } from "ioredis";

const locks = new Map();
let gate;
let gateUrl;
let redis;

const print = (message) => console.log(JSON.stringify(message));
const milliseconds = (seconds) => (seconds === undefined ? undefined : seconds * 1000);
const describe = (record) => [record.offset, String(record.payload), record.bookmark];

const operations = {
  async connect({ url }) {
    gate = await connect((gateUrl = url));
  },
  async lock({ name, ttl, timeout, cancel_after }) {
    const signal = cancel_after === undefined ? undefined : AbortSignal.timeout(cancel_after * 1000);
    const held = await gate.lock(name, { ttlMs: milliseconds(ttl), timeoutMs: milliseconds(timeout), signal });
    held.signal.addEventListener("abort", () => print({ id: `lost ${name}`, result: held.signal.reason.verdict }));
    locks.set(name, held);
    return String(held.token);
  },
  write: ({ name, payloads, if_next }) => locks.get(name).write(payloads, { ifNext: if_next }),
  is_held: ({ name }) => locks.get(name).isHeld,
  release: ({ name }) => locks.get(name).release(),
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
  last: async ({ name }) => (await gate.last(name))?.toString(),
  holder: async ({ name }) => (await gate.holder(name))?.token.toString(),
  lead: ({ name, ttl }) =>
    gate.lead(
      name,
      async (held) => {
        print({ id: `elected ${name}`, result: String(held.token) });
        await sleep(3_600_000, undefined, { signal: held.signal });
      },
      { ttlMs: milliseconds(ttl) },
    ),
  count: ({ name, tasks }) =>
    Promise.all(
      Array.from({ length: tasks }, () =>
        gate.withLock(name, async (held) => held.write(String(Number(await gate.last(name)) + 1))),
      ),
    ),
  block({ seconds }) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, seconds * 1000);
  },
  async fork({ name }) {
    const { stdout } = await promisify(execFile)(process.execPath, [import.meta.filename, gateUrl, name]);
    return JSON.parse(stdout);
  },
  async cycles({ count, port, scripts }) {
    redis ??= port && new Redis(port);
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
    ];
    return (await Promise.allSettled(calls)).every(({ reason }) => reason instanceof TypeError);
  },
  close: () => gate.close(),
};

async function run(request) {
  try {
    return { result: (await operations[request.op](request)) ?? null };
  } catch (error) {
    const kind = error instanceof FencegateError ? error.name.replace(/Error$/, "") : "Other";
    return { error: error.name === "TimeoutError" ? "Cancelled" : kind, message: error.message };
  }
}

if (process.argv[2]) {
  const [url, name] = process.argv.slice(2);
  await run({ op: "connect", url });
  const outcomes = [await run({ op: "lock", name, timeout: 0 }), await run({ op: "lock", name: `${name}/child` })];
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

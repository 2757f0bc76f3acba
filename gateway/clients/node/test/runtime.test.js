// How the package behaves in its host process.
import assert from "node:assert/strict";
import { createHook } from "node:async_hooks";
import { execFile } from "node:child_process";
import { getEventListeners, once } from "node:events";
import { createRequire } from "node:module";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { promisify } from "node:util";
import * as imported from "../dist/index.js";
import { startProxy } from "./fake-proxy.js";

const { connect, LockLostError } = imported;

test("require and import give the same classes, and require needs no support for ES modules", () => {
  const required = createRequire(import.meta.url)("..");
  assert.notEqual(required[Symbol.toStringTag], "Module");
  for (const [name, value] of Object.entries(required)) {
    assert.equal(imported[name], value, name);
  }
});

test("a dropped gate disconnects, unless it holds a lock", { timeout: 30_000 }, async (context) => {
  const proxy = await startProxy(context);
  const lock = async () => (await connect(`fencegate+tcp://${proxy.host}`)).lock("a");
  const held = await lock();
  await Promise.all(Array.from({ length: 20 }, async () => (await lock()).release()));
  while (proxy.sockets.size > 1 && !context.signal.aborted) {
    globalThis.gc();
    await nextTurn();
  }
  await held.release();
  assert.equal(proxy.commands.filter((command) => command === "FG.MULTIPLEX").length, 21);
});

test("calls leave no listener on a long-lived signal", async (context) => {
  const gate = await connect(`fencegate+tcp://${(await startProxy(context)).host}`);
  const { signal } = new AbortController();
  await Promise.all(Array.from({ length: 100 }, () => gate.withLock("a", () => {}, { signal })));
  assert.deepEqual(getEventListeners(signal, "abort"), []);
  await gate.close();
});

test("a cycle takes three commands, with a timer for each and two for the lease", async (context) => {
  const proxy = await startProxy(context);
  const gate = await connect(`fencegate+tcp://${proxy.host}`);
  const cycle = () => gate.withLock("a", (held) => held.write("x"));
  await cycle();
  proxy.commands.length = 0;
  let timers = 0;
  const hook = createHook({ init: (_, type) => (timers += type === "Timeout" ? 1 : 0) }).enable();
  for (let cycles = 0; cycles < 100; cycles++) {
    await cycle();
  }
  hook.disable();
  await gate.close();
  assert.equal(proxy.commands.length, 300);
  assert.equal(Math.round(timers / 100), 5);
});

test("a call keeps the process alive after an earlier one has run with fake timers", async (context) => {
  const program = `
    import { mock } from "node:test";
    import { Gate } from "${new URL("../dist/index.js", import.meta.url)}";
    const gate = new Gate("fencegate+tcp://${(await startProxy(context)).host}");
    mock.timers.enable({ apis: ["setInterval"] });
    const running = setTimeout(() => {}, 60_000);
    await gate.ping();
    clearTimeout(running);
    mock.timers.reset();
    await gate.ping();
    console.log("replied");`;
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program]);
  assert.match(stdout, /replied/);
});

test("closing releases the lock of withLock only after its job, which then fails", async (context) => {
  const proxy = await startProxy(context);
  const gate = await connect(`fencegate+tcp://${proxy.host}`);
  const other = await gate.lock("other");
  const releases = () => proxy.commands.filter((command) => command === "FG.RELEASE").length;
  const job = async (held) => {
    void gate.close();
    await once(held.signal, "abort");
    await assert.rejects(other.release(), LockLostError);
    await (await connect(`fencegate+tcp://${proxy.host}`)).close();
    assert.equal(releases(), 1);
  };
  await assert.rejects(gate.withLock("job", job), LockLostError);
  assert.equal(releases(), 2);
});

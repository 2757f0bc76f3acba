// A full heap ends the process, but a buffer that cannot be allocated is an ordinary error.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Gate } from "../dist/index.js";
import { grantAll, startProxy } from "./fake-proxy.js";

const COUNTS = "permits=1 slots=1";
const REPLIES = {
  "FG.GET": `*3\r\n:0\r\n$1\r\n7\r\n$${COUNTS.length}\r\n${COUNTS}\r\n`,
  "FG.FREE": "*2\r\n:0\r\n*1\r\n:0\r\n",
};
const WORKLOADS = {
  lock: (gate) => gate.withLock("a", (held) => held.write("x")),
  set: async (gate) => (await gate.lockAll(["a", "b"])).release(),
  semaphore: async (gate) => (await gate.semaphore("a", 1).acquire()).release(),
};

/** Fails the package's allocation with this index. The result shows whether that allocation was reached. */
function failAllocation(context, index) {
  const outcome = { hasFailed: false };
  let count = 0;
  for (const name of ["from", "concat"]) {
    const allocate = Buffer[name];
    context.mock.method(Buffer, name, (...values) => {
      const { stack } = new Error();
      if (stack.includes("/dist/") && !stack.includes("fake-proxy") && count++ === index) {
        outcome.hasFailed = true;
        throw new RangeError("Array buffer allocation failed");
      }
      return allocate(...values);
    });
  }
  return outcome;
}

for (const [name, workload] of Object.entries(WORKLOADS)) {
  test(`a failed allocation keeps no ${name}, and leaves the gate usable`, async (context) => {
    const proxy = await startProxy(context, { replyTo: (command) => REPLIES[command] ?? grantAll(command) });
    const releases = () => proxy.commands.filter((command) => command === "FG.RELEASE").length;
    let index = 0;
    for (let hasFailed = true; hasFailed; index++) {
      const gate = new Gate(`fencegate+tcp://${proxy.host}`);
      context.after(() => gate.close());
      const outcome = failAllocation(context, index);
      await workload(gate).catch((error) => assert.match(error.message, /allocation failed/));
      context.mock.restoreAll();
      ({ hasFailed } = outcome);
      await workload(gate);
      const before = releases();
      await gate.close();
      assert.equal(releases(), before, `allocation ${index} has left a lock for the close`);
    }
    assert(index > 10, `only ${index} allocations`);
  });
}

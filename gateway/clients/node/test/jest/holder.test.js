// Holds the lock HOLDER_NAME at FENCEGATE_URL, and writes under it until the file HOLDER_STOP exists.
const { existsSync } = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { expect, jest: runner, test } = require("@jest/globals");
const { connect, LockTakenError } = require("fencegate");

const { HOLDER_NAME, HOLDER_STOP } = process.env;

runner.setTimeout(600_000);

test("keeps its lock, even with fake timers", async () => {
  runner.useFakeTimers();
  const gate = await connect();
  try {
    await gate.withLock(HOLDER_NAME, async (held) => {
      await expect(gate.lock(HOLDER_NAME, { timeoutMs: 0 })).rejects.toBeInstanceOf(LockTakenError);
      for (let count = 0; !existsSync(HOLDER_STOP); count++) {
        await held.write(new TextEncoder().encode(String(count)));
        await sleep(200);
      }
      await held.write("done");
    });
  } finally {
    await gate.close();
  }
});

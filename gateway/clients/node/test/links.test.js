// Links and proxies that the scenarios' real servers cannot play.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { describe, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { Gate, LoginRefusedError } from "../dist/index.js";
import { grantAll, startProxy, wasGranted } from "./fake-proxy.js";

function gateOf(context, proxies, timeout = "10s") {
  const hosts = proxies.map(({ host }) => host).join();
  const gate = new Gate(`fencegate+tcp://alice:secret@${hosts}?order=listed&timeout=${timeout}`);
  context.after(() => gate.close());
  return gate;
}

const tokenOf = (gate, options) => gate.withLock("a", (held) => held.token, options);

const UNUSABLE = {
  silent: () => undefined,
  "closing each connection": (_, socket) => void socket.destroy(),
  "a web server": () => "HTTP/1.1 400 Bad Request\r\n\r\n",
  "a Redis server": (command) => (command === "AUTH" ? "+OK\r\n" : "-ERR unknown command\r\n"),
  overloaded: () => "-OVERLOADED too many principals\r\n",
  "refusing the login": () => "-WRONG_CREDENTIALS no\r\n",
  "cut off from the servers": (command) => (command === "FG.ACQUIRE" ? undefined : grantAll(command)),
};

describe("a gate", { concurrency: true, timeout: 60_000 }, () => {
  for (const [state, replyTo] of Object.entries(UNUSABLE)) {
    for (const timeoutMs of [0, 2000]) {
      test(`passes a proxy that is ${state}, with timeoutMs ${timeoutMs}`, async (context) => {
        const proxies = [await startProxy(context, { replyTo }), await startProxy(context)];
        assert.ok(wasGranted(await tokenOf(gateOf(context, proxies, timeoutMs ? "10s" : "3s"), { timeoutMs })));
      });
    }
  }

  test("reports a login that every proxy has refused once", async (context) => {
    const proxy = await startProxy(context, { replyTo: UNUSABLE["refusing the login"] });
    await assert.rejects(gateOf(context, [proxy, proxy]).lock("a"), LoginRefusedError);
    assert.equal(proxy.commands.filter((command) => command === "AUTH").length, 2);
  });

  test("leaves a silent proxy although each call is cancelled early", async (context) => {
    const proxies = [await startProxy(context, { replyTo: UNUSABLE.silent }), await startProxy(context)];
    const gate = gateOf(context, proxies, "3s");
    let token;
    while (!token && !context.signal.aborted) {
      token = await tokenOf(gate, { signal: AbortSignal.timeout(300) }).catch(() => undefined);
    }
    assert.ok(wasGranted(token));
  });

  for (const timeoutMs of [0, 500]) {
    test(`gets a free lock at a round trip of 800 ms, with timeoutMs ${timeoutMs}`, async (context) => {
      const deliver = (socket, text) => delay(800).then(() => socket.write(text));
      const proxy = await startProxy(context, { deliver });
      assert.ok(wasGranted(await tokenOf(gateOf(context, [proxy]), { timeoutMs })));
      assert.deepEqual(proxy.commands, ["AUTH", "CLIENT", "FG.MULTIPLEX", "FG.HOSTS", "FG.ACQUIRE", "FG.RELEASE"]);
    });
  }

  test("follows without BLOCK while it is behind, and after an overload", async (context) => {
    const page = (offset, next) => `*3\r\n+b\r\n:${next}\r\n*1\r\n*5\r\n:${offset}\r\n+7\r\n+x\r\n+b\r\n:1\r\n`;
    const replies = [page(0, 2), page(1, 2), "-OVERLOADED full\r\n", page(2, 3)];
    const blocks = [];
    const replyTo = (command, _, words) => {
      if (command !== "FG.READ") {
        return "+OK\r\n";
      }
      blocks.push(words.includes("2000"));
      return replies.shift();
    };
    const records = gateOf(context, [await startProxy(context, { replyTo })]).follow("a");
    for (const offset of [0, 1, 2]) {
      assert.equal((await records.next()).value.offset, offset);
    }
    assert.deepEqual(blocks, [false, false, true, false]);
  });

  test("gives a late lock without renewal its whole TTL, and then forgets it", async (context) => {
    const replyTo = (command) => (command === "FG.RENEW" ? "*2\r\n:1000\r\n+ticket\r\n" : grantAll(command));
    const deliver = (socket, text) => delay(50).then(() => socket.write(text));
    const proxy = await startProxy(context, { replyTo, deliver });
    await gateOf(context, [proxy]).lock("a", { ttlMs: 1000, renew: false });
    assert.ok(proxy.commands.includes("FG.RENEW"));
    while (!proxy.commands.includes("FG.RELEASE")) {
      await once([...proxy.sockets][0], "data", { signal: context.signal });
    }
  });

  test("awaits a reply that arrives byte by byte for longer than the timeout", async (context) => {
    const replyTo = (command) => (command === "FG.GET" ? "*3\r\n:0\r\n$1\r\n7\r\n$6\r\nsl\r\now\r\n" : "+OK\r\n");
    const deliver = async (socket, text) => {
      for (const part of text.startsWith("*") ? text : [text]) {
        socket.write(part);
        await delay(100);
      }
    };
    const gate = gateOf(context, [await startProxy(context, { replyTo, deliver })], "3s");
    assert.equal(String(await gate.last("a")), "sl\r\now");
  });
});

describe("a gate that gets its cluster's hosts", { concurrency: true, timeout: 60_000 }, () => {
  /** The ping's reply follows the report on the same connection. */
  async function report(gate, proxy, ...list) {
    await gate.ping();
    proxy.report(...list);
    await gate.ping();
  }

  test("outlives every host of its URL, twice", async (context) => {
    const [a, b, c] = await Promise.all([1, 2, 3].map(() => startProxy(context)));
    const gate = gateOf(context, [a]);
    await report(gate, a, "c1", 1, [b]);
    a.stop();
    await report(gate, b, "c1", 2, [c]);
    b.stop();
    assert.ok(wasGranted(await tokenOf(gate)));
    assert.ok(c.commands.includes("FG.ACQUIRE"));
  });

  test("ignores an older list, another cluster's, and a malformed one", async (context) => {
    const [a, listed, other] = await Promise.all([1, 2, 3].map(() => startProxy(context)));
    const gate = gateOf(context, [a]);
    await report(gate, a, "c1", 5, [a, listed]);
    await report(gate, a, "c1", 4, [other]);
    await report(gate, a, "c2", 6, [other]);
    await report(gate, a, "c1", 6, [other, { host: "no host" }]);
    a.stop();
    assert.ok(wasGranted(await tokenOf(gate)));
    assert.deepEqual(other.commands, []);
  });

  test("sends no login and no command to a reported host that is silent", async (context) => {
    const [balancer, hidden] = [await startProxy(context), await startProxy(context, { replyTo: UNUSABLE.silent })];
    const gate = gateOf(context, [balancer]);
    await report(gate, balancer, "c1", 0, [hidden]);
    while (hidden.commands.length < 2) {
      balancer.sockets.forEach((socket) => socket.destroy());
      assert.ok(wasGranted(await tokenOf(gate)));
      await delay(100);
    }
    assert.deepEqual(new Set(hidden.commands), new Set(["FG.MULTIPLEX"]));
  });
});

test("a name whose lookup hangs keeps no gate from the next proxy", async (context) => {
  const { lookup } = dns;
  let hanging = 0;
  // Node runs two lookups at a time, and queues the others.
  context.mock.method(dns, "lookup", (host, ...rest) => {
    if (host === "hanging") {
      hanging++;
    } else if (hanging < 2) {
      lookup("127.0.0.1", ...rest);
    }
  });
  const { port } = await startProxy(context);
  const proxies = [{ host: `hanging:${port}` }, { host: `healthy:${port}` }];
  await Promise.all([1, 2, 3].map(() => gateOf(context, proxies).ping()));
  assert.equal(hanging, 1);
});

// Its load would disturb the timing of the tests above.
test("an acquire gives up on a server that repeats a settled token", async (context) => {
  const replyTo = (command) => (command === "FG.ACQUIRE" ? "*3\r\n+ticket\r\n+7\r\n:0\r\n" : "+OK\r\n");
  const gate = gateOf(context, [await startProxy(context, { replyTo })]);
  assert.equal(await tokenOf(gate), 7n);
  await assert.rejects(tokenOf(gate), { verdict: "LEASE_LOST" });
});

test("many waiters block for longer, and move from a silent proxy together", async (context) => {
  const blocks = [];
  const replyTo = (command, _, words) => {
    if (command !== "FG.ACQUIRE") {
      // Waiters would stay with a proxy that responds to heartbeats.
      return command === "PING" ? undefined : "+OK\r\n";
    }
    blocks.push(Number(words.at(-1)));
    return blocks.at(-1) === 1 ? ":1\r\n" : undefined;
  };
  const grantPolls = (command, _, words) =>
    command === "FG.ACQUIRE" && words.at(-1) !== "1" ? "-MALFORMED not a poll\r\n" : grantAll(command);
  const proxies = [await startProxy(context, { replyTo }), await startProxy(context, { replyTo: grantPolls })];
  const gate = gateOf(context, proxies, "3s");
  const signal = AbortSignal.timeout(20_000);
  await Promise.all(Array.from({ length: 500 }, (_, index) => gate.withLock(`${index}`, () => {}, { signal })));
  assert.ok(Math.max(...blocks) > 20_000);
});

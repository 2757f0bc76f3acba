import { once } from "node:events";
import { createServer } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { ReplyParser } from "../dist/resp.js";

const tokens = new Set();

function grant() {
  const token = BigInt(tokens.size + 1);
  tokens.add(token);
  return `*3\r\n$6\r\nticket\r\n+${token}\r\n:0\r\n`;
}

export const wasGranted = (token) => tokens.has(token);

export const grantAll = (command) => (command === "FG.ACQUIRE" ? grant() : "+OK\r\n");

/**
 * Starts a proxy for one test. `replyTo` returns the reply to a command, or nothing for silence, and `deliver` writes
 * it. `FG.HOSTS` gets no reply but from `report`. The result also has the `host` for a URL, the open `sockets`, and
 * the `commands` so far.
 */
export async function startProxy(
  context,
  { replyTo = grantAll, deliver = (socket, text) => socket.write(text), tls } = {},
) {
  const sockets = new Set();
  const commands = [];
  const serve = (socket) => {
    let number;
    const parser = new ReplyParser((words) => {
      const command = String(words[0]);
      const prefix = number === undefined ? "" : `*2\r\n:${number++}\r\n`;
      const reply = command !== "FG.HOSTS" && replyTo(command, socket, words.map(String));
      commands.push(command);
      if (command === "FG.MULTIPLEX" && reply === "+OK\r\n") {
        number = 0;
      }
      if (reply) {
        deliver(socket, prefix + reply);
      }
    });
    sockets.add(socket);
    socket.setNoDelay();
    socket.on("data", (chunk) => parser.push(chunk));
    socket.on("error", () => socket.destroy());
    socket.on("close", () => sockets.delete(socket));
  };
  const server = tls ? createTlsServer(tls, serve) : createServer(serve);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const stop = () => {
    server.close();
    sockets.forEach((socket) => socket.destroy());
  };
  context.after(stop);
  const { port } = server.address();
  const bulk = (text) => `$${text.length}\r\n${text}\r\n`;
  const report = (cluster, version, proxies) => {
    const hosts = `*${proxies.length}\r\n${proxies.map(({ host }) => bulk(host)).join("")}`;
    sockets.forEach((socket) => socket.write(`*2\r\n:0\r\n*3\r\n${bulk(cluster)}:${version}\r\n${hosts}`));
  };
  return { host: `127.0.0.1:${port}`, port, sockets, commands, report, stop };
}

import type { Connection } from "./connection.js";
import type { Words } from "./resp.js";
import { now } from "./runtime.js";

interface Sending {
  readonly words: Words;
  readonly handshakeMs: number;
  sentAt?: number;
}

/**
 * The connection for leases that a gate has left. A new one needs a login, which overloaded servers may not check
 * within a TTL. Until it is ready, renewals are also sent here.
 */
export class FormerConnection {
  #connection: Connection | undefined;

  replace(connection: Connection | undefined): void {
    this.#connection?.drain();
    this.#connection = connection;
  }

  /** Awaits a handshake, and returns nothing. For a renewal that succeeds here first, it returns the reply. */
  renewUntil(handshake: Promise<void>, command: Sending): Promise<unknown> {
    const { words, handshakeMs } = command;
    if (words[0] !== "FG.RENEW" || !this.#connection || this.#connection.isClosed) {
      return handshake;
    }
    command.sentAt = now();
    const reply = this.#connection.send(words, { timeoutMs: handshakeMs }, false);
    return Promise.race([handshake, reply.catch(() => handshake)]);
  }
}

import type { Connection } from "./connection.js";
import { BLOCK_MS, Lanes } from "./lanes.js";
import { Login } from "./login.js";
import { Route } from "./route.js";
import { Tls } from "./tls.js";
import type { Host, Settings } from "./url.js";

/** The gate, its calls and its locks refer to the pool. An idle connection must not, or it would never be closed. */
const dropped = new FinalizationRegistry(closeAll);

/** The connections of a gate. It uses one proxy, and moves to the next when that fails. */
export class Pool {
  readonly lanes = new Lanes();
  readonly #settings: Settings;
  readonly #login: Login | undefined;
  readonly #tls: Tls | undefined;
  readonly #open = new Set<Connection>();
  #moves = 0;
  #route: Route;
  #isClosed = false;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#login = settings.credentials && new Login(settings.credentials);
    this.#tls = settings.tlsFiles && new Tls(settings.tlsFiles);
    this.#route = this.#newRoute();
    dropped.register(this, this.#open);
  }

  get timeoutMs(): number {
    return this.#settings.timeoutMs;
  }

  get proxyCount(): number {
    return this.#settings.hosts.length;
  }

  get moves(): number {
    return this.#moves;
  }

  /** At a serial proxy a block is always short, because a heartbeat would wait behind it. */
  nextBlockMs(command: string): number {
    return this.#route.isSerial ? BLOCK_MS : this.lanes.of(command).nextBlockMs();
  }

  /** Returns the route for a command that starts now. */
  route(): Route {
    if (this.#isClosed) {
      throw new Error("The gate is closed");
    }
    if (this.#route.hasFailed) {
      this.#moves++;
      this.#route = this.#newRoute();
    }
    return this.#route;
  }

  /** Returns the settings for another pool that starts with this one's proxy, secrets and certificates. */
  currentSettings(): Settings {
    const hosts = this.#settings.hosts.map((_, index) => this.#host(this.#moves + index));
    return { ...this.#settings, hosts, tlsFiles: this.#tls?.files };
  }

  close(): void {
    this.#isClosed = true;
    closeAll(this.#open);
  }

  #newRoute(): Route {
    const common = { login: this.#login, tls: this.#tls, heartbeatTimeoutMs: this.timeoutMs / 3 };
    return new Route({ ...this.#host(this.#moves), ...common }, this.#open);
  }

  #host(moves: number): Host {
    return this.#settings.hosts[moves % this.proxyCount] as Host;
  }
}

function closeAll(connections: Set<Connection>): void {
  for (const connection of connections) {
    connection.close("the gate is closed");
  }
}

import { setTimeout as sleep } from "node:timers/promises";
import { Connection, type Endpoint } from "./connection.js";
import { hasVerdict } from "./errors.js";
import { FormerConnection } from "./former.js";
import { Lanes } from "./lanes.js";
import { Login } from "./login.js";
import { Proxies } from "./proxies.js";
import { Route } from "./route.js";
import { Tls } from "./tls.js";
import type { Host, Settings } from "./url.js";

/** If the next proxy has not responded by then, the spares are tried beside it. */
const SPARE_DELAY_MS = 250;

/** The gate, its calls and its locks refer to the pool. An idle connection must not, or it would never be closed. */
const dropped = new FinalizationRegistry(closeAll);

/** The connections of a gate. It uses one proxy, and moves to the next when that fails. */
export class Pool {
  readonly lanes = new Lanes();
  readonly former = new FormerConnection();
  readonly #settings: Settings;
  readonly #login: Login | undefined;
  readonly #tls: Tls | undefined;
  readonly #open = new Set<Connection>();
  readonly #proxies: Proxies;
  #route: Route;
  #isTryingSpares = false;
  #isClosed = false;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#login = settings.credentials && new Login(settings.credentials);
    this.#tls = settings.tlsFiles && new Tls(settings.tlsFiles);
    this.#proxies = new Proxies(settings.hosts, settings.spares);
    this.#route = this.#newRoute();
    dropped.register(this, this.#open);
  }

  get timeoutMs(): number {
    return this.#settings.timeoutMs;
  }

  get proxyCount(): number {
    return this.#proxies.order.length;
  }

  /** It rises when the proxy or the list of them changes. */
  get moves(): number {
    return this.#proxies.changes;
  }

  nextBlockMs(command: string): number {
    return this.lanes.of(command).nextBlockMs();
  }

  /** Returns the route for a command that starts now. */
  route(): Route {
    if (this.#isClosed) {
      throw new Error("The gate is closed");
    }
    if (this.#route.hasFailed) {
      const left = this.#proxies.current;
      this.#proxies.advance();
      this.#route = this.#newRoute();
      if (!this.#isTryingSpares && this.#proxies.spares().length > 0) {
        this.#isTryingSpares = true;
        void this.#trySpares(left).finally(() => (this.#isTryingSpares = false));
      }
    }
    return this.#route;
  }

  /** Returns the settings for another pool that starts with this one's proxy, secrets and certificates. */
  currentSettings(): Settings {
    const proxies = { hosts: this.#proxies.rotation(), spares: this.#proxies.spares() };
    return { ...this.#settings, ...proxies, tlsFiles: this.#tls?.files };
  }

  close(): void {
    this.#isClosed = true;
    closeAll(this.#open);
  }

  #newRoute(): Route {
    const onHosts = this.#proxies.onHosts.bind(this.#proxies);
    const { label } = this.#settings;
    const endpoint = { ...this.#endpointOf(this.#proxies.current), login: this.#login, label, onHosts };
    return new Route(endpoint, this.#open, this.former);
  }

  #endpointOf(host: Host): Endpoint {
    return { ...host, login: undefined, tls: this.#tls, heartbeatTimeoutMs: this.timeoutMs / 3 };
  }

  /** Connects to all spares at once, and takes the first that responds. */
  async #trySpares(left: Host): Promise<void> {
    await sleep(SPARE_DELAY_MS, undefined, { ref: false });
    if (this.#isClosed || (this.#route.isConnected && this.#proxies.current !== left)) {
      return;
    }
    const probes = this.#proxies.spares().map((host) => probe(host, this.#endpointOf(host), this.#open));
    const spare = await Promise.any(probes).catch(() => undefined);
    if (spare) {
      const route = this.#route;
      this.#proxies.onResponded(spare, !route.isConnected);
      if (!route.isConnected) {
        this.#route = this.#newRoute();
        route.abandon();
      }
    }
  }
}

/** It does not log in, because a login needs the servers. Even the refusal shows that the proxy is there. */
async function probe(host: Host, endpoint: Endpoint, open: Set<Connection>): Promise<Host> {
  const connection = new Connection(endpoint, () => undefined);
  open.add(connection);
  try {
    await connection.ready(endpoint.heartbeatTimeoutMs);
  } catch (error) {
    if (!hasVerdict(error, "NOAUTH")) {
      throw error;
    }
  } finally {
    open.delete(connection);
    connection.drain();
  }
  return host;
}

function closeAll(connections: Set<Connection>): void {
  for (const connection of connections) {
    connection.close("the gate is closed");
  }
}

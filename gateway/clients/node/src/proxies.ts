import { type Host, hostOf } from "./url.js";

/** A resize from five hosts to five others has ten. */
const LISTED_MAX = 16;

const isSame = (one: Host, other: Host): boolean => one.host === other.host && one.port === other.port;
const has = (hosts: Host[], host: Host): boolean => hosts.some((other) => isSame(host, other));
const distinct = (hosts: Host[]): Host[] => hosts.filter((host, index) => !has(hosts.slice(0, index), host));

/**
 * The proxies of a URL, and those that its cluster has reported. Behind a load balancer or NAT, a reported address may
 * be silent or lack a certificate. So it is only a spare, which no command waits for, until it has responded once.
 */
export class Proxies {
  order: Host[];
  current: Host;
  /** It rises with each move and each new list. */
  changes = 0;

  readonly #url: Host[];
  #index = 0;
  #cluster: string | undefined;
  #version = -1;
  #listed: Host[];
  #proven: Host[] = [];
  /** If the cluster no longer lists one of the URL's, it is a spare. */
  #onceListed: Host[] = [];

  constructor(url: Host[], spares: Host[] = []) {
    this.#url = url;
    this.#listed = spares;
    this.order = url;
    this.current = url[0] as Host;
  }

  spares(): Host[] {
    return distinct([...this.#listed, ...this.#url]).filter((host) => !has(this.order, host));
  }

  /** Returns the order, beginning with the current proxy. */
  rotation(): Host[] {
    return this.#index < 0
      ? [this.current, ...this.order]
      : [...this.order.slice(this.#index), ...this.order.slice(0, this.#index)];
  }

  advance(): void {
    this.changes++;
    this.#index = (this.#index + 1) % this.order.length;
    this.current = this.order[this.#index] as Host;
  }

  onResponded(spare: Host, isChosen: boolean): void {
    if (isChosen) {
      this.current = spare;
    }
    if (has(this.#listed, spare) && !has([...this.#url, ...this.#proven], spare)) {
      this.#proven.push(spare);
    }
    this.#updateOrder();
  }

  /** Takes a reply to `FG.HOSTS`, unless it is an error, of another cluster, or older. */
  onHosts(reply: unknown): void {
    const [id, version, texts] = Array.isArray(reply) ? (reply as unknown[]) : [];
    const cluster = String(id);
    if (typeof version !== "number" || version < this.#version || (this.#cluster ?? cluster) !== cluster) {
      return;
    }
    let hosts: Host[];
    try {
      hosts = (texts as unknown[]).slice(0, LISTED_MAX).map(String).map(hostOf);
    } catch {
      return;
    }
    // Proxies with the same version may each know only a part.
    const listed = distinct([...(version === this.#version ? this.#listed : []), ...hosts]).slice(-LISTED_MAX);
    if (version === this.#version && listed.every((host) => has(this.#listed, host))) {
      return;
    }
    this.#cluster = cluster;
    this.#version = version;
    this.#listed = listed;
    this.#onceListed = this.#url.filter((host) => has([...listed, ...this.#onceListed], host));
    this.#proven = this.#proven.filter((host) => has(listed, host));
    this.#updateOrder();
  }

  #updateOrder(): void {
    this.changes++;
    const remaining = this.#url.filter((host) => has(this.#listed, host) || !has(this.#onceListed, host));
    const order = [...remaining, ...this.#proven];
    this.order = order.length > 0 ? order : this.#url;
    if (this.order[this.#index] !== this.current) {
      this.#index = this.order.findIndex((host) => isSame(host, this.current));
    }
  }
}

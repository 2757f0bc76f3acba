import { readFileSync } from "node:fs";
import type { ConnectionOptions } from "node:tls";
import { Login } from "./login.js";

export interface Host {
  host: string;
  port: number;
}

export interface Settings {
  hosts: Host[];
  login: Login | undefined;
  tls: ConnectionOptions | undefined;
  ttlMs: number;
  timeoutMs: number;
}

export const DAY_MS = 86_400_000;

const SYNTAX = "fencegate+tls://[name:secret@]host[:port][,host[:port]...][?parameter=value&...], or fencegate+tcp://";
const URL = /^fencegate\+(tcp|tls):\/\/(?:([^:@]*):([^?]*)@)?([^/?@]+)\/?(?:\?(.*))?$/;
const HOST = /^(?:\[([\w:.%]+)\]|([\w.-]+))(?::(\d{1,5}))?$/;
const TLS_PARAMETERS = ["ca", "cert", "key"];
const PARAMETERS = ["ttl", "timeout", "credentials", "order", ...TLS_PARAMETERS];
const UNITS_MS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** No error quotes the URL, because it may hold a secret. */
export function parse(url = process.env.FENCEGATE_URL || "fencegate+tcp://127.0.0.1"): Settings {
  const [, scheme, name, secret = "", hosts, query = ""] = URL.exec(url.trim()) ?? [];
  if (hosts === undefined) {
    throw new TypeError(`The URL must name a proxy, as in ${SYNTAX}`);
  }
  const parameters = parametersOf(query);
  const files = [...parameters].filter(([key]) => TLS_PARAMETERS.includes(key));
  if (files[0] && scheme === "tcp") {
    throw new TypeError(`The URL parameter ${files[0][0]} needs fencegate+tls://`);
  }
  const credentials = parameters.get("credentials");
  if (name !== undefined && credentials !== undefined) {
    throw new TypeError("The URL has both name:secret@ and credentials");
  }
  const login = name === undefined ? undefined : new Login(decodeURIComponent(name), decodeURIComponent(secret));
  return {
    hosts: ordered(hosts.split(",").map(hostOf), parameters.get("order") ?? "random"),
    login: credentials === undefined ? login : Login.read(credentials),
    tls: scheme === "tls" ? Object.fromEntries(files.map(([key, file]) => [key, readFileSync(file)])) : undefined,
    ttlMs: millisecondsOf("ttl", parameters.get("ttl") ?? "30s", 50),
    timeoutMs: millisecondsOf("timeout", parameters.get("timeout") ?? "10s", 100),
  };
}

function parametersOf(query: string): Map<string, string> {
  const parameters = new Map<string, string>();
  for (const pair of query.split("&").filter(Boolean)) {
    const [, key = "", value] = /^([^=]*)=?(.*)$/.exec(pair) ?? [];
    if (!PARAMETERS.includes(key)) {
      // With an @ in the query, the key may be the tail of a secret that contains a question mark.
      const shown = query.includes("@") ? "(write ? in a secret as %3F)" : `'${key}'`;
      throw new TypeError(`Unknown URL parameter ${shown}; the parameters are ${PARAMETERS.join(", ")}`);
    }
    if (!value) {
      throw new TypeError(`The URL parameter ${key} has no value`);
    }
    if (parameters.has(key)) {
      throw new TypeError(`The URL parameter ${key} is given twice`);
    }
    parameters.set(key, decodeURIComponent(value));
  }
  return parameters;
}

function ordered(hosts: Host[], order: string): Host[] {
  if (order === "listed") {
    return hosts;
  }
  if (order !== "random") {
    throw new TypeError("The URL parameter order must be random or listed");
  }
  const ranked = hosts.map((host) => ({ host, rank: Math.random() }));
  return ranked.sort((one, other) => one.rank - other.rank).map(({ host }) => host);
}

function hostOf(text: string): Host {
  const [, address, name, digits = "7379"] = HOST.exec(text) ?? [];
  const host = address ?? name;
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65535) {
    throw new TypeError(`A host or port of the URL is invalid; write ${SYNTAX}`);
  }
  return { host, port };
}

function millisecondsOf(key: string, text: string, least: number): number {
  const [, count, unit = ""] = /^(\d{1,9})(ms|s|m|h)$/.exec(text) ?? [];
  const milliseconds = Number(count) * (UNITS_MS[unit] ?? 0);
  if (!(milliseconds >= least && milliseconds <= DAY_MS)) {
    throw new TypeError(`The URL parameter ${key} must be ${least}ms to 24h, with the unit ms, s, m or h`);
  }
  return milliseconds;
}

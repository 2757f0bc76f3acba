import { readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { now, warn } from "./exchange.js";

/** How long refusals count as an outage. */
const GRACE_MS = 60_000;

/**
 * A login, which follows its file through the rotation of the secret. If the file is ahead of the servers, logins
 * alternate between its secret and the one that worked before.
 */
export class Login {
  readonly name: string;
  readonly #file: string | undefined;
  #secret: string;
  /** The last two, newest first. */
  #accepted: string[] = [];
  #refused: string | undefined;
  #refusedSince: number | undefined;
  #hasWarned = false;

  constructor(name: string, secret: string, file?: string) {
    this.name = name;
    this.#secret = secret;
    this.#file = file;
  }

  static read(file: string): Login {
    // A pipe can be read only once.
    return new Login(...parse(file), statSync(file).isFile() ? resolve(file) : undefined);
  }

  /** Reads the file, and returns the secret for a login that starts now. An unusable file changes nothing. */
  nextSecret(): string {
    if (this.#file) {
      this.#reload(this.#file);
    }
    return [this.#secret, ...this.#accepted].find((secret) => secret !== this.#refused) ?? this.#secret;
  }

  onAccepted(secret: string): void {
    this.#accepted = [secret, ...this.#accepted.filter((other) => other !== secret)].slice(0, 2);
    this.#refusedSince = undefined;
  }

  /** Returns whether that may be due to a rotation, so that the command should be repeated. */
  onRefused(secret: string | undefined): boolean {
    this.#refused = secret;
    this.#refusedSince ??= now();
    return this.#file !== undefined && this.#accepted.length > 0 && now() - this.#refusedSince < GRACE_MS;
  }

  #reload(file: string): void {
    try {
      if (!statSync(file).isFile()) {
        throw new TypeError(`It is not a regular file: file=${file}`);
      }
      const [name, secret] = parse(file);
      if (name !== this.name) {
        throw new TypeError(`A running client cannot change its principal: file=${file} name=${this.name}`);
      }
      this.#secret = secret;
      this.#hasWarned = false;
    } catch (unusable) {
      if (!this.#hasWarned) {
        this.#hasWarned = true;
        warn(`The login file is unusable, so its last secret is kept. ${(unusable as Error).message}`);
      }
    }
  }
}

function parse(file: string): [name: string, secret: string] {
  const lines = readFileSync(file, "utf8")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line && !line.startsWith("#"));
  const [, name, secret] = /^([^:\p{C}\uFFFD]*):([^\p{C}\uFFFD]*)$/u.exec(lines.join("\n")) ?? [];
  if (name === undefined || secret === undefined) {
    throw new TypeError(`A credentials file must be UTF-8, with one line of the form name:secret: file=${file}`);
  }
  return [name, secret];
}

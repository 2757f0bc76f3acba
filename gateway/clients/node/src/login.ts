import { readAgain, readFile, type TextFile, unusable } from "./files.js";
import { now, warn } from "./runtime.js";

export interface Credentials {
  name: string;
  secret: string;
  file?: TextFile;
  /** The last two secrets that have worked, newest first. */
  accepted: string[];
}

/** How long refusals count as an outage. */
const GRACE_MS = 60_000;
const FILE_BYTES_MAX = 4096;

export function readCredentials(path: string): Credentials {
  const file = readFile("credentials", path, FILE_BYTES_MAX);
  const [name, secret] = parse(file);
  return { name, secret, file: file.isRegular ? file : undefined, accepted: [] };
}

/**
 * A login, which follows its file through the rotation of the secret. If the file is ahead of the servers, logins
 * alternate between its secret and the one that worked before.
 */
export class Login {
  readonly #credentials: Credentials;
  #refused: string | undefined;
  #refusedSince: number | undefined;
  #hasWarned = false;

  /** It keeps the credentials up to date. */
  constructor(credentials: Credentials) {
    this.#credentials = credentials;
  }

  get name(): string {
    return this.#credentials.name;
  }

  /** Reads the file, and returns the secret for a login that starts now. An unusable file changes nothing. */
  nextSecret(): string {
    if (this.#credentials.file) {
      this.#reload(this.#credentials.file);
    }
    const { secret, accepted } = this.#credentials;
    return [secret, ...accepted].find((candidate) => candidate !== this.#refused) ?? secret;
  }

  onAccepted(secret: string): void {
    const others = this.#credentials.accepted.filter((other) => other !== secret);
    this.#credentials.accepted = [secret, ...others].slice(0, 2);
    this.#refusedSince = undefined;
  }

  /** Returns whether that may be due to a rotation, so that the command should be repeated. */
  onRefused(secret: string | undefined): boolean {
    this.#refused = secret;
    this.#refusedSince ??= now();
    const { file, accepted } = this.#credentials;
    return file !== undefined && accepted.length > 0 && now() - this.#refusedSince < GRACE_MS;
  }

  #reload(file: TextFile): void {
    try {
      const [name, secret] = parse(readAgain(file));
      if (name !== this.name) {
        throw new TypeError(`A running client cannot change its principal: file=${file.path} name=${this.name}`);
      }
      this.#credentials.secret = secret;
      this.#hasWarned = false;
    } catch (error) {
      if (!this.#hasWarned) {
        this.#hasWarned = true;
        warn(`The login file is unusable, so its last secret is kept. ${(error as Error).message}`);
      }
    }
  }
}

function parse(file: TextFile): [name: string, secret: string] {
  const lines = file.text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line && !line.startsWith("#"));
  if (lines[0]?.startsWith("fencegate-secret ")) {
    const advice = "give a client the file from fencegate credentials FILE add NAME --client LOGIN";
    throw unusable(file, `is a cluster's secret file, which only servers and operators may have; ${advice}`);
  }
  const [, name, secret] = /^([^:\p{Cc}\uFFFD]*):([^\p{Cc}\uFFFD]*)$/u.exec(lines.join("\n")) ?? [];
  if (name === undefined || secret === undefined) {
    throw unusable(file, "must be UTF-8, not UTF-16 or Latin-1, with one line of the form name:secret");
  }
  return [name, secret];
}

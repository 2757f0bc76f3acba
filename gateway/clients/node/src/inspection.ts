import type { Words } from "./resp.js";

/** Who holds a lock. */
export interface Holder {
  token: bigint;
  principal: string;
  /** Such as `host:pid`. Servers do not verify it. */
  label: string;
  /** The time since the grant, unless the servers do not know it. */
  ageMs: number | undefined;
}

/** Who waits for a lock. */
export interface Waiter {
  principal: string;
  /** Such as `host:pid`. Servers do not verify it. */
  label: string;
  waitedMs: number;
  /** A waiter that is not connected is skipped if another is. */
  isConnected: boolean;
}

/** A map in a reply: keys and values in turn. */
export type Fields = (Buffer | number)[];

export type FieldsPage = [cursor: Buffer | null, entries: Fields[]];

/** Repeats a command that lists a page, until the list ends or has enough entries. */
export async function readPages(
  words: Words,
  send: (words: Words) => Promise<FieldsPage>,
  enough = Infinity,
): Promise<Fields[]> {
  const entries: Fields[] = [];
  for (let next = words; ;) {
    const [cursor, page] = await send(next);
    entries.push(...page);
    if (!cursor || entries.length >= enough) {
      return entries;
    }
    next = [...words, "AFTER", cursor];
  }
}

export function leaseOf(fields: Fields): [name: string, holder: Holder] {
  return [nameOf(fields), holderOf(fields)];
}

export function nameOf(fields: Fields): string {
  return textsOf(fields).resource ?? "";
}

export function holderOf(fields: Fields): Holder {
  const { token = "", principal = "", label = "", ageMs } = textsOf(fields);
  return { token: BigInt(token), principal, label, ageMs: ageMs === undefined ? undefined : Number(ageMs) };
}

export function waiterOf(fields: Fields): Waiter {
  const { principal = "", label = "", waitedMs, connected } = textsOf(fields);
  return { principal, label, waitedMs: Number(waitedMs), isConnected: connected === "1" };
}

function textsOf(fields: Fields): Partial<Record<string, string>> {
  const texts: Partial<Record<string, string>> = {};
  for (let index = 0; index < fields.length; index += 2) {
    texts[String(fields[index])] = String(fields[index + 1]);
  }
  return texts;
}

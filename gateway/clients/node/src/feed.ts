import { checkType } from "./arguments.js";
import type { Words } from "./resp.js";

/** A record of a feed. */
export interface FeedRecord {
  kind: "write" | "deletion" | "snapshot";
  name: string;
  /** -1 for a deletion. */
  offset: number;
  token: bigint;
  /** The gateway's time, in nanoseconds since the Unix epoch. */
  timeNs: bigint;
  principal: string;
  /** False if the principal is empty because the journal does not have it. */
  isSenderKnown: boolean;
  position: number;
  isLastOfBatch: boolean;
  payload: Buffer;
}

/** The next records of a feed, in whole batches. Store `bookmark` with their effect, even if there are none. */
export interface FeedPage {
  records: FeedRecord[];
  bookmark: string;
  /** Whether the pages so far have every record that was acknowledged before the feed began. */
  isCaughtUp: boolean;
}

export interface FeedOptions {
  /** A bookmark, or `"first"` for the oldest record that retention has left. The default is `"start"`. */
  from?: string;
  signal?: AbortSignal;
}

type Entry = [
  kind: Buffer,
  name: Buffer,
  offset: number,
  token: Buffer,
  timeNs: Buffer,
  principal: Buffer,
  position: number,
  isLast: number,
  payload: Buffer,
  isKnown: number,
];
export type FeedReply = [bookmark: Buffer, isAtEnd: number, entries: Entry[]];

/** Yields the pages after a bookmark. `send` completes a command, and may block if the feed is at its end. */
export async function* feedPages(
  prefix: string,
  from: string,
  count: number,
  send: (words: Words, isAtEnd: boolean) => Promise<FeedReply>,
): AsyncGenerator<FeedPage, void> {
  checkType("from", from, "string");
  if (from.trim().toLowerCase() === "next") {
    throw new TypeError("A feed begins only with the first iteration, so pass gate.feedBookmark(prefix)");
  }
  for (let bookmark = from, isAtEnd = false, isCaughtUp = false; ;) {
    const [after, atEnd, entries]: FeedReply = await send(["FG.FEED", prefix, bookmark, "COUNT", count], isAtEnd);
    bookmark = after.toString();
    isAtEnd = atEnd === 1;
    isCaughtUp ||= isAtEnd;
    yield { records: entries.map(recordOf), bookmark, isCaughtUp };
  }
}

function recordOf(entry: Entry): FeedRecord {
  const [kind, name, offset, token, timeNs, principal, position, isLast, payload, isKnown] = entry;
  return {
    kind: kind.toString() as FeedRecord["kind"],
    name: name.toString(),
    offset,
    token: BigInt(token.toString()),
    timeNs: BigInt(timeNs.toString()),
    principal: principal.toString(),
    isSenderKnown: isKnown === 1,
    position,
    isLastOfBatch: isLast === 1,
    payload,
  };
}

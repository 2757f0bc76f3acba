"""The feed of all records under a prefix."""

from dataclasses import dataclass
from typing import Any, Literal

from ._exchange import Exchange
from ._pool import Pool
from ._reads import PAGE_COUNT, followed_page
from ._tasks import Operation


@dataclass(frozen=True)
class FeedRecord:
    """A record of a feed. A deletion has the offset -1. `time_ns` is the gateway's, since the Unix epoch.

    `is_sender_known` is false if the principal is empty because the journal does not have it.
    """

    kind: Literal["write", "deletion", "snapshot"]
    name: str
    offset: int
    token: int
    time_ns: int
    principal: str
    is_sender_known: bool
    position: int
    is_last_of_batch: bool
    payload: bytes


@dataclass(frozen=True)
class FeedPage:
    """The next records of a feed, in whole batches. Store `bookmark` with their effect, even if there are none.

    `is_caught_up` says that the pages so far have every record that was acknowledged before the feed began.
    """

    records: list[FeedRecord]
    bookmark: str
    is_caught_up: bool


class FeedCursor:
    """Reads a feed page by page, and waits through outages."""

    def __init__(self, prefix: str, bookmark: str) -> None:
        if bookmark.strip().lower() == "next":
            raise ValueError("A feed begins only with the first iteration, so pass gate.feed_bookmark(prefix)")
        self._prefix = prefix
        self._bookmark = bookmark
        self._is_at_end = False
        self._is_caught_up = False

    def next_page(self, pool: Pool) -> Operation[FeedPage]:
        words = (self._prefix, self._bookmark, "COUNT", PAGE_COUNT)
        bookmark, is_at_end, entries = yield from followed_page(pool, "FG.FEED", words, self._is_at_end)
        self._bookmark = bookmark.decode()
        self._is_at_end = bool(is_at_end)
        self._is_caught_up |= self._is_at_end
        return FeedPage([_record(entry) for entry in entries], self._bookmark, self._is_caught_up)


def _record(entry: list[Any]) -> FeedRecord:
    kind, name, offset, token, time_ns, principal, position, is_last, payload, is_known = entry
    return FeedRecord(
        kind.decode(),
        name.decode(),
        offset,
        int(token),
        int(time_ns),
        principal.decode(),
        bool(is_known),
        position,
        bool(is_last),
        payload,
    )


def bookmark(pool: Pool, prefix: str) -> Operation[str]:
    reply = yield from Exchange(pool).send("FG.FEED", prefix, "next")
    return str(reply[0].decode())

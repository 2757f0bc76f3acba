"""The operations that need no lock."""

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from time import monotonic
from typing import Any

from ._errors import LimitReached
from ._exchange import Exchange
from ._pool import Pool
from ._tasks import Event, Operation

PAGE_COUNT = 1000
_OVERLOAD_PAUSE = 0.5


@dataclass(frozen=True)
class Record:
    """A record of a log. To resume, store its `bookmark` together with its effect."""

    offset: int
    token: int
    payload: bytes
    bookmark: str
    is_last_of_batch: bool


@dataclass(frozen=True)
class Holder:
    """Who holds a lock. Servers verify the principal, but not the label.

    `age` is the seconds since the grant, or None if the servers do not know it.
    """

    token: int
    principal: str
    label: str = field(default="", compare=False)
    age: float | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Waiter:
    """Who has waited for a lock, and for how many seconds. One that is not connected is skipped if another is."""

    principal: str
    label: str
    waited: float
    is_connected: bool


class Cursor:
    """Reads a log page by page. One that follows has no end, and waits through outages."""

    def __init__(self, name: str, bookmark: str | int, is_following: bool) -> None:
        if str(bookmark).lower() == "next":
            raise ValueError("Reading begins only with the first iteration, so pass gate.bookmark(name) and not 'next'")
        self.is_done = False
        self._name = name
        self._bookmark = bookmark
        self._is_following = is_following
        self._is_at_end = False
        self._end = math.inf

    def next_page(self, pool: Pool) -> Operation[list[Record]]:
        words = (self._name, "BOOKMARK", self._bookmark, "COUNT", PAGE_COUNT)
        bookmark, next_offset, entries = yield from (
            followed_page(pool, "FG.READ", words, self._is_at_end)
            if self._is_following
            else Exchange(pool).send("FG.READ", *words)
        )
        self._bookmark = bookmark.decode()
        records = [_record(*entry) for entry in entries]
        if self._is_following:
            self._is_at_end = not records or records[-1].offset + 1 >= next_offset
        else:
            self._end = min(self._end, next_offset)
            self.is_done = not records or records[-1].offset + 1 >= self._end
        return records


def followed_page(pool: Pool, command: str, words: tuple[str | int, ...], is_at_end: bool) -> Operation[Any]:
    """Waits through outages and overload. Only a follower at the end blocks; the others go through the window."""
    block_ms = pool.next_block_ms(command) if is_at_end else 0
    while True:
        try:
            return (yield from Exchange(pool, math.inf).send(command, *words, block_ms=block_ms))
        except LimitReached as limit:
            if limit.verdict != "OVERLOADED":
                raise
        block_ms = 0
        yield Event(), monotonic() + _OVERLOAD_PAUSE


def _record(offset: int, token: bytes, payload: bytes, bookmark: bytes, is_last: int) -> Record:
    return Record(offset, int(token), payload, bookmark.decode(), bool(is_last))


def ping(pool: Pool) -> Operation[None]:
    yield from Exchange(pool).send("PING")


def bookmark(pool: Pool, name: str) -> Operation[str]:
    reply = yield from Exchange(pool).send("FG.READ", name, "BOOKMARK", "next")
    return str(reply[0].decode())


def last(pool: Pool, name: str) -> Operation[bytes | None]:
    reply = yield from Exchange(pool).send("FG.GET", name)
    return None if reply is None else bytes(reply[2])


def holder(pool: Pool, name: str) -> Operation[Holder | None]:
    reply = yield from Exchange(pool).send("FG.HOLDER", name)
    return None if reply is None else _holder(_fields(reply))


def leases(pool: Pool, prefix: str) -> Operation[dict[str, Holder]]:
    words = ("COUNT", PAGE_COUNT) if prefix == "" else (prefix, "COUNT", PAGE_COUNT)
    entries = yield from _pages(partial(Exchange, pool), "FG.LEASES", words, math.inf)
    return {fields["resource"]: _holder(fields) for fields in entries}


def resources(pool: Pool, prefix: str, deadline: float | None) -> Operation[set[str]]:
    entries = yield from _pages(partial(Exchange, pool, deadline), "FG.LIST", (prefix, "COUNT", PAGE_COUNT), math.inf)
    return {fields["resource"] for fields in entries}


def waiters(pool: Pool, name: str, enough: float = math.inf, deadline: float | None = None) -> Operation[list[Waiter]]:
    entries = yield from _pages(partial(Exchange, pool, deadline), "FG.WAITERS", (name,), enough)
    return [
        Waiter(fields["principal"], fields["label"], fields["waitedMs"] / 1000, bool(fields["connected"]))
        for fields in entries
    ]


def _pages(
    exchange: Callable[[], Exchange], command: str, words: tuple[str | int, ...], enough: float
) -> Operation[list[dict[str, Any]]]:
    cursor, entries = yield from exchange().send(command, *words)
    while cursor is not None and len(entries) < enough:
        cursor, page = yield from exchange().send(command, *words, "AFTER", cursor)
        entries += page
    return list(map(_fields, entries))


def _holder(fields: dict[str, Any]) -> Holder:
    age = fields["ageMs"] / 1000 if "ageMs" in fields else None
    return Holder(int(fields["token"]), fields["principal"], fields["label"], age)


def _fields(reply: list[Any]) -> dict[str, Any]:
    values = [value.decode(errors="replace") if isinstance(value, bytes) else value for value in reply]
    return dict(zip(values[::2], values[1::2], strict=True))

"""Several locks at once. All clients acquire them in the byte order of their names, so they cannot deadlock."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from typing import Generic, TypeVar

from ._client import Call, Client
from ._errors import LockLost, LockTaken
from ._held import BaseHeldLock
from ._lease import Lease
from ._nesting import refuse_own
from ._request import TTL_MIN, Wait, check_seconds
from ._tasks import Operation

_NAMES_MAX = 1000

Held = TypeVar("Held", bound=BaseHeldLock)


class _EarlierLost(Exception):
    """Ends the wait for the next name. An acquire would take a `LockLost` for its own."""


def acquire_all(client: Client, names: Iterable[str], ttl: float, timeout: float | None) -> Call[list[Lease]]:
    """Checks the arguments on the caller's thread."""
    distinct = set(names)
    if isinstance(names, str) or not all(isinstance(name, str) for name in distinct):
        raise TypeError(f"names must be a collection of str: {names=}")
    if not 1 <= len(distinct) <= _NAMES_MAX:
        raise ValueError(f"There must be 1 to {_NAMES_MAX} names: count={len(distinct)}")
    check_seconds("ttl", ttl, TTL_MIN)
    refuse_own(client.pool, distinct, timeout)
    acquire = _acquire(client, sorted(distinct, key=str.encode), ttl, Wait(timeout))
    return Call(acquire, undo=partial(_discard, client))


def _acquire(client: Client, names: list[str], ttl: float, wait: Wait) -> Operation[list[Lease]]:
    """If a lock is lost meanwhile, all start again: acquiring that one alone, out of order, could deadlock."""
    while True:
        leases: list[Lease] = []
        try:
            with suppress(_EarlierLost):
                yield from _acquire_in_order(client, names, ttl, wait, leases)
        except LockTaken:
            yield from client.locks.release_all(leases)  # The servers respond, so the caller can rely on the release.
            raise
        except Exception:
            _discard(client, leases)
            raise
        loss = next(filter(None, map(Lease.loss, leases)), None)
        if not loss:
            return leases
        _discard(client, leases)
        if wait.is_over:
            raise loss


def _acquire_in_order(client: Client, names: list[str], ttl: float, wait: Wait, leases: list[Lease]) -> Operation[None]:
    waiting = client.reactor.current

    def interrupt() -> None:
        if waiting:
            waiting.step(_EarlierLost())

    try:
        for name in names:
            leases.append((yield from client.locks.acquire(wait.request(name, ttl))))
            leases[-1].add_listener(lambda _: client.reactor.post(interrupt))
            leases[-1].report_loss()
    finally:
        waiting = None


def _discard(client: Client, leases: list[Lease]) -> None:
    for lease in reversed(leases):
        client.locks.discard(lease)


class BaseLockSet(Generic[Held]):
    """What the synchronous and the asyncio `LockSet` share."""

    def __init__(self, members: list[Held], client: Client) -> None:
        self._members = {held.name: held for held in members}
        self._leases = [held._lease for held in members]
        self._client = client

    @property
    def names(self) -> tuple[str, ...]:
        """The names, in the order in which they were acquired."""
        return tuple(self._members)

    @property
    def is_held(self) -> bool:
        """False once any of the locks is released or lost."""
        return all(held.is_held for held in self._members.values())

    def __getitem__(self, name: str) -> Held:
        """Returns a name's lock. Raises `LockLost` once any of the locks is lost."""
        held = self._members[name]
        for lease in self._leases:
            lease.check_held()
        return held

    def __iter__(self) -> Iterator[str]:
        return iter(self._members)

    def __repr__(self) -> str:
        return f"LockSet(names={self.names!r})"

    def _listen(self, listener: Callable[[LockLost], object]) -> None:
        for held in self._members.values():
            held._listen(listener)

    def _enter(self) -> None:
        try:
            for held in self._members.values():
                held._enter()
        except MemoryError:
            self._client.reactor.on_out_of_memory()
            raise

    def _release(self) -> Call[None]:
        for held in self._members.values():
            held._leave()
        return Call(self._client.locks.release_all(self._leases), is_shielded=True)

    def _raise_unflushed(self, is_failing: bool) -> None:
        for held in self._members.values():
            held._raise_unflushed(is_failing)

    def _raise_unseen_loss(self, is_failing: bool) -> None:
        was_seen = any(lease.is_loss_seen for lease in self._leases)
        for held in self._members.values():
            held._raise_unseen_loss(is_failing or was_seen)

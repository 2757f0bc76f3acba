"""The synchronous API."""

import inspect
from collections.abc import Callable, Iterable, Iterator
from functools import partial

from . import _feed, _reads
from ._client import Call, Client, Clients
from ._errors import GateClosed, InDoubt, LockLost
from ._feed import FeedCursor, FeedPage
from ._held import BaseHeldLock, Payload, once
from ._lease import Lease
from ._lock_set import BaseLockSet, acquire_all
from ._native import active_gevent, call_back
from ._nesting import refuse_own
from ._reads import Cursor, Holder, Record, Waiter
from ._request import LockRequest
from ._semaphore import BaseSemaphore, Grant
from ._tasks import Operation, T
from ._url import parse


def _exit(self: "HeldLock | LockSet", failure: type[BaseException] | None, *_: object) -> None:
    try:
        self._client.run(self._release())
    except GateClosed:
        pass
    except MemoryError:
        self._client.reactor.on_out_of_memory()  # The release may not have started, so the lock must be lost.
    self._raise_unflushed(failure is not None)
    self._raise_unseen_loss(failure is not None)


class HeldLock(BaseHeldLock):
    """A lock that is renewed in the background until it is released or lost. Thread-safe."""

    def write(self, payload: Payload, *more: Payload, if_next: int | None = None) -> int:
        """Appends all payloads exactly once, or none, and returns the first one's offset.

        Raises `OffsetMismatch` unless that offset is `if_next`, and `LockLost` once the lock is lost.
        """
        return self._client.run(self._append((payload, *more), if_next))

    def send(self, payload: Payload, *more: Payload) -> None:
        """Queues a write, and waits only while about 4,000 records or 4 MiB are pending.

        After a failure nothing more is stored. `send` and `write` then raise it, until `flush` has.
        """
        if wait := self._send((payload, *more)):
            self._client.run(wait)

    def flush(self) -> None:
        """Waits until everything that was sent is stored, or raises the first failure. A release does so too."""
        if wait := self._flush():
            self._client.run(wait)
        self._raise_send_failure()

    def trim(self, before: int) -> None:
        """Gives up the records below an offset. It raises what `write` raises."""
        self._client.run(self._trim(before))

    def delete(self) -> None:
        """Deletes the log. The lock stays, and the next record gets offset 0. It raises what `write` raises."""
        self._client.run(self._delete())

    def extend(self, ttl: float) -> None:
        """Makes a lock with `renew=False` last at least `ttl` from now. Raises `LockLost` if it has ended."""
        self._client.run(self._extend(ttl))

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on another thread or greenlet, if the lock is lost before it is released."""
        self._listen(_listener(callback))

    def release(self, *, wait: bool = True) -> None:
        """Releases the lock. Raises `LockLost` if it was lost, and neither a write nor `is_held` has shown that.

        Without `wait`, it awaits the pending writes but not the sequencer, so it raises only a loss that is known.
        """
        self._lease.is_release_awaited = wait
        self.__exit__(None)

    def __enter__(self) -> "HeldLock":
        self._enter()
        return self

    __exit__ = _exit


class LockSet(BaseLockSet[HeldLock]):
    """Locks that are held together, and lost together. `locks[name]` is a name's `HeldLock`. Thread-safe."""

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on another thread or greenlet, if any of the locks is lost before it is released."""
        self._listen(_listener(callback))

    def release(self) -> None:
        """Releases all locks. Raises `LockLost` if one was lost, and no call has shown that."""
        self.__exit__(None)

    def __enter__(self) -> "LockSet":
        self._enter()
        return self

    __exit__ = _exit


class Permit(HeldLock):
    """The lock of a semaphore's slot, which counts from 0. Its log continues that of the slot's earlier holders."""

    slot: int

    def __init__(self, grant: Grant, client: Client) -> None:
        super().__init__(grant.lease, client)
        self.slot = grant.slot

    def __enter__(self) -> "Permit":
        self._enter()
        return self


class Semaphore(BaseSemaphore):
    """A number of permits that clients in all languages share. Thread-safe."""

    def acquire(self, *, timeout: float | None = None) -> Permit:
        """Waits behind earlier callers for whichever slot is free first, and fences its earlier holders.

        Raises `LockTaken` after `timeout`, which may be 0. Without one, it also waits through outages.
        Raises `PermitsMismatch` if the semaphore has another number of permits.
        """
        client = self._clients.get()
        return client.acquire(self._acquire(client, timeout), Permit)

    def change_permits(self, *, timeout: float | None = None) -> None:
        """Stores this object's number of permits as the semaphore's.

        Waiters and objects that have been used follow an increase. Others with another number get `PermitsMismatch`.
        A reduction waits for the holders of the removed slots. After `LockTaken` at the `timeout`, call it again.
        """
        client = self._clients.get()
        client.run(self._change_permits(client, timeout))


class Gate:
    """The connections to the proxies. It is thread-safe, and may be used after a fork. Times are in seconds."""

    def __init__(self, url: str | None = None) -> None:
        """Creates a gate that connects at its first use."""
        self._clients = Clients(parse(url))

    def lock(
        self,
        name: str,
        *,
        ttl: float | None = None,
        timeout: float | None = None,
        minimum_hold: float = 0,
        renew: bool = True,
    ) -> HeldLock:
        """Waits for a lock, and fences its earlier holders. It is not reentrant.

        Raises `LockTaken` after `timeout`, which may be 0. Without one, it also waits through outages.
        The lock stays taken for `minimum_hold`, even if it is released earlier. Without `renew`, it ends after `ttl`.
        """
        ttl = self._clients.settings.ttl_or_default(ttl)
        return self._acquire(LockRequest(name, ttl, timeout, minimum_hold, renew))

    def _acquire(self, request: LockRequest) -> HeldLock:
        client = self._clients.get()
        refuse_own(client.pool, [request.name], request.timeout)
        return client.acquire(Call(client.locks.acquire(request), undo=client.locks.discard), HeldLock)

    def lock_all(self, names: Iterable[str], *, ttl: float | None = None, timeout: float | None = None) -> LockSet:
        """Acquires 1 to 1,000 locks, all or none, within one `timeout`. Callers may list the names in any order.

        It starts again if one is lost meanwhile, and fails like `lock`. Writes to different names are not atomic.
        """
        client = self._clients.get()
        ttl = self._clients.settings.ttl_or_default(ttl)
        return client.acquire(acquire_all(client, names, ttl, timeout), _set_of)

    def semaphore(self, name: str, permits: int, *, ttl: float | None = None) -> Semaphore:
        """Returns a semaphore with 1 to 1,000 permits, which are the locks `name/0`, `name/1` and so on.

        The name has at most 120 bytes. All callers must give the same number.
        """
        return Semaphore(self._clients, name, permits, ttl)

    def lead(self, name: str, job: Callable[[HeldLock], T], *, ttl: float | None = None) -> T:
        """Runs a job as the leader of an election, and returns its result. It starts again if it loses the lock."""
        _refuse_coroutine(job)
        ttl = self._clients.settings.ttl_or_default(ttl)
        while True:
            with self._acquire(LockRequest(name, ttl, is_leader=True)) as held:
                try:
                    result = job(held)
                    held.flush()
                except (LockLost, InDoubt):
                    if not held._lease.loss():
                        raise
                if not held._lease.loss():
                    return result

    def read(self, name: str, bookmark: str | int = "start") -> Iterator[Record]:
        """Yields the records up to now: after a bookmark, from an offset, or from the `"first"` that remains."""
        return self._records(Cursor(name, bookmark, is_following=False))

    def follow(self, name: str, bookmark: str | int = "start") -> Iterator[Record]:
        """Like `read`, but then yields each new record. It waits through outages."""
        return self._records(Cursor(name, bookmark, is_following=True))

    def _records(self, cursor: Cursor) -> Iterator[Record]:
        while not cursor.is_done:
            yield from self._query(cursor.next_page)

    def bookmark(self, name: str) -> str:
        """Returns the bookmark after the newest record."""
        return self._query(_reads.bookmark, name)

    def feed(self, prefix: str, bookmark: str = "start") -> Iterator[FeedPage]:
        """Yields pages with the records of all names under a prefix, in journal order. It waits through outages."""
        return self._pages(FeedCursor(prefix, bookmark))

    def _pages(self, cursor: FeedCursor) -> Iterator[FeedPage]:
        while True:
            yield self._query(cursor.next_page)

    def feed_bookmark(self, prefix: str) -> str:
        """Returns the feed's bookmark after the newest record."""
        return self._query(_feed.bookmark, prefix)

    def last(self, name: str) -> bytes | None:
        """Returns the newest record's payload, or None."""
        return self._query(_reads.last, name)

    def holder(self, name: str) -> Holder | None:
        """Returns who holds a lock or leads an election, or None."""
        return self._query(_reads.holder, name)

    def leases(self, prefix: str = "") -> dict[str, Holder]:
        """Returns the holders of all locks whose names have a prefix, in the byte order of the names."""
        return self._query(_reads.leases, prefix)

    def waiters(self, name: str) -> list[Waiter]:
        """Returns who waits for a lock, first to last. A semaphore's waiters hold or await `name/queue`."""
        return self._query(_reads.waiters, name)

    def _query(self, operation: Callable[..., Operation[T]], *arguments: object) -> T:
        client = self._clients.get()
        return client.run(client.query(operation, *arguments))

    def close(self) -> None:
        """Releases this process's locks, and disconnects. Calls that are waiting raise `RuntimeError`.

        A `with` block or a leader's job loses its lock, but nobody else gets it until that ends, for at most one TTL.
        """
        if client := self._clients.close():
            client.close()

    def __enter__(self) -> "Gate":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _set_of(leases: list[Lease], client: Client) -> LockSet:
    return LockSet([HeldLock(lease, client) for lease in leases], client)


def _listener(callback: Callable[[LockLost], object]) -> Callable[[LockLost], object]:
    """Returns a function that runs the callback off the reactor."""
    _refuse_coroutine(callback)
    callback = once(callback)
    if gevent := active_gevent():
        return partial(gevent.get_hub().loop.run_callback_threadsafe, gevent.spawn, callback)
    return lambda loss: call_back(partial(callback, loss))


def _refuse_coroutine(function: object) -> None:
    if inspect.iscoroutinefunction(function):
        raise TypeError("This gate would never await an async function. Use fencegate.asyncio.")


def connect(url: str | None = None) -> Gate:
    """Returns a gate once a proxy has responded. The default is `FENCEGATE_URL`, or else the proxy on this host."""
    gate = Gate(url)
    try:
        gate._query(_reads.ping)
    except BaseException:
        gate.close()
        raise
    return gate

"""The API for asyncio. Any call may be cancelled. Leases are renewed on a thread, so a blocked event loop loses none.

async with fencegate.asyncio.connect(url) as gate, gate.lock("orders") as held:
    await held.write(b"hello")
"""

import asyncio
import inspect
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager, suppress

from . import _feed, _reads
from ._client import Call, Client, Clients
from ._errors import GateClosed, InDoubt, LockLost
from ._feed import FeedCursor, FeedPage
from ._held import BaseHeldLock, Payload, once
from ._lease import Lease
from ._lock_set import BaseLockSet, acquire_all
from ._nesting import refuse_own
from ._reads import Cursor, Holder, Record, Waiter
from ._request import LockRequest
from ._semaphore import BaseSemaphore, Grant
from ._tasks import Operation, T
from ._url import parse

__all__ = ["Gate", "HeldLock", "LockSet", "Permit", "Semaphore", "connect"]

_callbacks: set["asyncio.Task[None]"] = set()  # The event loop holds its tasks only weakly.


async def _exit(self: "HeldLock | LockSet", failure: type[BaseException] | None, *_: object) -> None:
    try:
        await self._client.run_async(self._release())
    except GateClosed:
        pass
    except MemoryError:
        self._client.reactor.on_out_of_memory()  # The release may not have started, so the lock must be lost.
    self._raise_unflushed(failure is not None)
    self._raise_unseen_loss(failure is not None)


class HeldLock(BaseHeldLock):
    """A lock that is renewed in the background until it is released, lost or garbage collected."""

    def __init__(self, lease: Lease, client: Client) -> None:
        super().__init__(lease, client)
        # A task may be cancelled just as its acquire returns, and its result is then dropped.
        lease.ends_with_owner = True

    async def write(self, payload: Payload, *more: Payload, if_next: int | None = None) -> int:
        """Like `fencegate.HeldLock.write`. Cancelling a write that was sent loses the lock, as it may be stored."""
        return await self._client.run_async(self._append((payload, *more), if_next))

    async def send(self, payload: Payload, *more: Payload) -> None:
        """Like `fencegate.HeldLock.send`. Cancelling it does not withdraw the write."""
        if wait := self._send((payload, *more)):
            await self._client.run_async(wait)

    async def flush(self) -> None:
        """Waits until everything that was sent is stored, or raises the first failure. A release does so too."""
        if wait := self._flush():
            await self._client.run_async(wait)
        self._raise_send_failure()

    async def trim(self, before: int) -> None:
        """Gives up the records below an offset. It raises what `write` raises."""
        await self._client.run_async(self._trim(before))

    async def delete(self) -> None:
        """Deletes the log. The lock stays, and the next record gets offset 0. It raises what `write` raises."""
        await self._client.run_async(self._delete())

    async def extend(self, ttl: float) -> None:
        """Makes a lock with `renew=False` last at least `ttl` from now. Raises `LockLost` if it has ended."""
        await self._client.run_async(self._extend(ttl))

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on the running event loop, if the lock is lost before it is released. It may be async."""
        self._listen(_listener(callback))

    async def release(self, *, wait: bool = True) -> None:
        """Releases the lock. Raises `LockLost` if it was lost, and neither a write nor `is_held` has shown that.

        Without `wait`, it awaits the pending writes but not the sequencer, so it raises only a loss that is known.
        """
        self._lease.is_release_awaited = wait
        await self.__aexit__(None)

    async def __aenter__(self) -> "HeldLock":
        self._enter()
        return self

    __aexit__ = _exit


class LockSet(BaseLockSet[HeldLock]):
    """Locks that are held together, and lost together. `locks[name]` is a name's `HeldLock`."""

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on the running event loop, if any lock is lost before it is released. It may be async."""
        self._listen(_listener(callback))

    async def release(self) -> None:
        """Releases all locks. Raises `LockLost` if one was lost, and no call has shown that."""
        await self.__aexit__(None)

    async def __aenter__(self) -> "LockSet":
        self._enter()
        return self

    __aexit__ = _exit


class Permit(HeldLock):
    """The lock of a semaphore's slot, which counts from 0. Its log continues that of the slot's earlier holders."""

    slot: int

    def __init__(self, grant: Grant, client: Client) -> None:
        super().__init__(grant.lease, client)
        self.slot = grant.slot

    async def __aenter__(self) -> "Permit":
        self._enter()
        return self


class Semaphore(BaseSemaphore):
    """A number of permits that clients in all languages share."""

    async def acquire(self, *, timeout: float | None = None) -> Permit:
        """Waits for a free slot, like `fencegate.Semaphore.acquire`."""
        client = self._clients.get()
        return await client.acquire_async(self._acquire(client, timeout), Permit)

    @asynccontextmanager
    async def permit(self, *, timeout: float | None = None) -> AsyncIterator[Permit]:
        """Holds a permit for an `async with` block. The argument is that of `acquire`."""
        async with await self.acquire(timeout=timeout) as permit:
            yield permit

    async def change_permits(self, *, timeout: float | None = None) -> None:
        """Makes this object's number of permits the semaphore's, like `fencegate.Semaphore.change_permits`."""
        client = self._clients.get()
        await client.run_async(self._change_permits(client, timeout))


class Gate:
    """Like `fencegate.Gate`. Any number of event loops and threads may share it."""

    def __init__(self, url: str | None = None) -> None:
        """Creates a gate that connects at its first use."""
        self._clients = Clients(parse(url))

    async def acquire(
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
        return await self._acquire(LockRequest(name, ttl, timeout, minimum_hold, renew))

    async def _acquire(self, request: LockRequest) -> HeldLock:
        client = self._clients.get()
        refuse_own(client.pool, [request.name], request.timeout)
        return await client.acquire_async(Call(client.locks.acquire(request), undo=client.locks.discard), HeldLock)

    @asynccontextmanager
    async def lock(
        self,
        name: str,
        *,
        ttl: float | None = None,
        timeout: float | None = None,
        minimum_hold: float = 0,
        renew: bool = True,
    ) -> AsyncIterator[HeldLock]:
        """Holds a lock for an `async with` block. The arguments are those of `acquire`."""
        async with await self.acquire(name, ttl=ttl, timeout=timeout, minimum_hold=minimum_hold, renew=renew) as held:
            yield held

    async def acquire_all(
        self, names: Iterable[str], *, ttl: float | None = None, timeout: float | None = None
    ) -> LockSet:
        """Acquires locks, all or none, like `fencegate.Gate.lock_all`. Writes to different names are not atomic."""
        client = self._clients.get()
        ttl = self._clients.settings.ttl_or_default(ttl)
        return await client.acquire_async(acquire_all(client, names, ttl, timeout), _set_of)

    @asynccontextmanager
    async def lock_all(
        self, names: Iterable[str], *, ttl: float | None = None, timeout: float | None = None
    ) -> AsyncIterator[LockSet]:
        """Holds several locks for an `async with` block. The arguments are those of `acquire_all`."""
        async with await self.acquire_all(names, ttl=ttl, timeout=timeout) as locks:
            yield locks

    def semaphore(self, name: str, permits: int, *, ttl: float | None = None) -> Semaphore:
        """Returns a semaphore with 1 to 1,000 permits, like `fencegate.Gate.semaphore`."""
        return Semaphore(self._clients, name, permits, ttl)

    async def lead(self, name: str, job: Callable[[HeldLock], Awaitable[T]], *, ttl: float | None = None) -> T:
        """Runs a job as the leader, and returns its result. If it loses the lock, it is cancelled and starts again."""
        ttl = self._clients.settings.ttl_or_default(ttl)
        while True:
            async with await self._acquire(LockRequest(name, ttl, is_leader=True)) as held:
                task = await _run_until_lost(job(held), held)
                if not (task.cancelled() or task.exception()):
                    with suppress(LockLost, InDoubt):  # The lock is then lost.
                        await held.flush()
                if not held._lease.loss():
                    return task.result()
                with suppress(LockLost, InDoubt, asyncio.CancelledError):
                    task.result()

    def read(self, name: str, bookmark: str | int = "start") -> AsyncIterator[Record]:
        """Yields the records up to now: after a bookmark, from an offset, or from the `"first"` that remains."""
        return self._records(Cursor(name, bookmark, is_following=False))

    def follow(self, name: str, bookmark: str | int = "start") -> AsyncIterator[Record]:
        """Like `read`, but then yields each new record. It waits through outages."""
        return self._records(Cursor(name, bookmark, is_following=True))

    async def _records(self, cursor: Cursor) -> AsyncIterator[Record]:
        while not cursor.is_done:
            for record in await self._query(cursor.next_page):
                yield record

    async def bookmark(self, name: str) -> str:
        """Returns the bookmark after the newest record."""
        return await self._query(_reads.bookmark, name)

    def feed(self, prefix: str, bookmark: str = "start") -> AsyncIterator[FeedPage]:
        """Yields pages with the records of all names under a prefix, in journal order. It waits through outages."""
        return self._pages(FeedCursor(prefix, bookmark))

    async def _pages(self, cursor: FeedCursor) -> AsyncIterator[FeedPage]:
        while True:
            yield await self._query(cursor.next_page)

    async def feed_bookmark(self, prefix: str) -> str:
        """Returns the feed's bookmark after the newest record."""
        return await self._query(_feed.bookmark, prefix)

    async def last(self, name: str) -> bytes | None:
        """Returns the newest record's payload, or None."""
        return await self._query(_reads.last, name)

    async def holder(self, name: str) -> Holder | None:
        """Returns who holds a lock or leads an election, or None."""
        return await self._query(_reads.holder, name)

    async def leases(self, prefix: str = "") -> dict[str, Holder]:
        """Returns the holders of all locks whose names have a prefix, in the byte order of the names."""
        return await self._query(_reads.leases, prefix)

    async def waiters(self, name: str) -> list[Waiter]:
        """Returns who waits for a lock, first to last. A semaphore's waiters hold or await `name/queue`."""
        return await self._query(_reads.waiters, name)

    async def _query(self, operation: Callable[..., Operation[T]], *arguments: object) -> T:
        client = self._clients.get()
        return await client.run_async(client.query(operation, *arguments))

    async def close(self) -> None:
        """Releases this process's locks, and disconnects. Calls that are waiting raise `RuntimeError`.

        A `with` block or a leader's job loses its lock, but nobody else gets it until that ends, for at most one TTL.
        """
        if client := self._clients.close():
            await client.close_async()


def _set_of(leases: list[Lease], client: Client) -> LockSet:
    return LockSet([HeldLock(lease, client) for lease in leases], client)


def _listener(callback: Callable[[LockLost], object]) -> Callable[[LockLost], object]:
    """Returns a function that runs the callback on the running event loop."""
    loop = asyncio.get_running_loop()
    callback = once(callback)

    async def call(loss: LockLost) -> None:
        if inspect.isawaitable(result := callback(loss)):
            await result

    def start(loss: LockLost) -> None:
        _callbacks.add(task := loop.create_task(call(loss)))
        task.add_done_callback(_callbacks.discard)

    def schedule(loss: LockLost) -> None:
        with suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(start, loss)

    return schedule


async def _run_until_lost(job: Awaitable[T], held: HeldLock) -> "asyncio.Future[T]":
    """Returns the job's task once it has ended. The caller's cancellation is passed on, and awaited."""
    task = asyncio.ensure_future(job)
    cancellation = None
    try:
        held.on_lost(lambda _: task.cancel())
        while not task.done():
            try:
                await asyncio.wait([task])
            except asyncio.CancelledError as cancelled:
                cancellation = cancelled
                task.cancel()
    except MemoryError:
        held._client.reactor.on_out_of_memory()  # A release would let a successor start before the job has stopped.
        task.cancel()
        raise
    if cancellation:
        raise cancellation
    return task


@asynccontextmanager
async def connect(url: str | None = None) -> AsyncIterator[Gate]:
    """Gives a gate to an `async with` block once a proxy has responded. The default URL is `fencegate.connect`'s."""
    gate = Gate(url)
    try:
        await gate._query(_reads.ping)
        yield gate
    finally:
        await gate.close()

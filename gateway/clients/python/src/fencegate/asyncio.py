"""The API for asyncio. Any call may be cancelled. Leases are renewed on a thread, so a blocked event loop loses none.

async with fencegate.asyncio.connect(url) as gate, gate.lock("orders") as held:
    await held.write(b"hello")
"""

import asyncio
import inspect
import weakref
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress

from . import _reads
from ._errors import InDoubt, LockLost
from ._exchange import T
from ._lease import Lease, LockView, Payload
from ._locks import Locks, ProcessLocks
from ._pool import AsyncPool
from ._reads import Cursor, Holder, Record
from ._url import parse

__all__ = ["Gate", "HeldLock", "connect"]

_callbacks: set["asyncio.Task[None]"] = set()  # The event loop holds its tasks only weakly.


class HeldLock(LockView):
    """A lock that is renewed in the background until it is released, lost or garbage collected."""

    def __init__(self, lease: Lease, locks: Locks, pool: AsyncPool) -> None:
        super().__init__(lease)
        self._locks = locks
        self._pool = pool
        self._writing = asyncio.Lock()
        # A task may be cancelled just as its acquire returns, and its result is then dropped.
        lease.is_owned = weakref.ref(self)

    async def write(self, payload: Payload, *more: Payload, if_next: int | None = None) -> int:
        """Like `fencegate.HeldLock.write`. Cancelling a write that was sent loses the lock, as it may be stored."""
        async with self._writing:
            return await self._pool.run(self._lease.append((payload, *more), if_next))

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on the running event loop, if the lock is lost before it is released. It may be async."""
        loop = asyncio.get_running_loop()

        async def call(loss: LockLost) -> None:
            if inspect.isawaitable(result := callback(loss)):
                await result

        def start(loss: LockLost) -> None:
            _callbacks.add(task := loop.create_task(call(loss)))
            task.add_done_callback(_callbacks.discard)

        def schedule(loss: LockLost) -> None:
            with suppress(RuntimeError):  # The loop is closed.
                loop.call_soon_threadsafe(start, loss)

        self._lease.on_lost(schedule)

    async def release(self) -> None:
        """Releases the lock. Raises `LockLost` if it was lost, and neither a write nor `is_held` has shown that."""
        await self.__aexit__(None)

    async def __aenter__(self) -> "HeldLock":
        self._lease.check_open()
        return self

    async def __aexit__(self, failure: type[BaseException] | None, *_: object) -> None:
        await self._pool.run(self._locks.release(self._lease, failure is not None))


class Gate:
    """Like `fencegate.Gate`, for one event loop at a time."""

    def __init__(self, url: str | None = None) -> None:
        """Creates a gate that connects at its first use."""
        settings = parse(url)
        self._timeout = settings.timeout
        self._pool = AsyncPool(settings)
        self._locks = ProcessLocks(settings)

    async def acquire(self, name: str, *, ttl: float | None = None, timeout: float | None = None) -> HeldLock:
        """Waits for a lock, and fences its earlier holders. It is not reentrant.

        Raises `LockTaken` after `timeout`, which may be 0. Without one, it also waits through outages.
        """
        locks = self._locks.get()
        return HeldLock(await self._pool.run(locks.acquire(name, ttl, timeout)), locks, self._pool)

    @asynccontextmanager
    async def lock(
        self,
        name: str,
        *,
        ttl: float | None = None,
        timeout: float | None = None,
    ) -> AsyncIterator[HeldLock]:
        """Holds a lock for an `async with` block. The arguments are those of `acquire`."""
        async with await self.acquire(name, ttl=ttl, timeout=timeout) as held:
            yield held

    async def lead(self, name: str, job: Callable[[HeldLock], Awaitable[T]], *, ttl: float | None = None) -> T:
        """Runs a job as the leader, and returns its result. If it loses the lock, it is cancelled and starts again."""
        while True:
            async with self.lock(name, ttl=ttl) as held:
                held._lease.is_loss_seen = True
                task = await _run_until_lost(job(held), held)
                if not held._lease.loss():
                    return task.result()
                with suppress(LockLost, InDoubt, asyncio.CancelledError):
                    task.result()

    def read(self, name: str, bookmark: str | int = "start") -> AsyncIterator[Record]:
        """Yields the records up to now: after a bookmark, from an offset, or from the `"first"` that remains."""
        return self._records(Cursor(name, bookmark, self._timeout, is_following=False))

    def follow(self, name: str, bookmark: str | int = "start") -> AsyncIterator[Record]:
        """Like `read`, but then yields each new record. It waits through outages."""
        return self._records(Cursor(name, bookmark, self._timeout, is_following=True))

    async def _records(self, cursor: Cursor) -> AsyncIterator[Record]:
        while not cursor.is_done:
            for record in await self._pool.run(cursor.next_page()):
                yield record

    async def bookmark(self, name: str) -> str:
        """Returns the bookmark after the newest record."""
        return await self._pool.run(_reads.bookmark(name, self._timeout))

    async def last(self, name: str) -> bytes | None:
        """Returns the newest record's payload, or None."""
        return await self._pool.run(_reads.last(name, self._timeout))

    async def holder(self, name: str) -> Holder | None:
        """Returns who holds a lock or leads an election, or None."""
        return await self._pool.run(_reads.holder(name, self._timeout))

    async def close(self) -> None:
        """Releases this process's locks, and disconnects. Calls that are waiting raise `RuntimeError`."""
        try:
            await self._pool.close()
        finally:
            await asyncio.to_thread(self._locks.get().close)


async def _run_until_lost(job: Awaitable[T], held: HeldLock) -> "asyncio.Future[T]":
    """Returns the job's task once it has ended. The caller's cancellation is passed on, and awaited."""
    task = asyncio.ensure_future(job)
    held.on_lost(lambda _: task.cancel())
    try:
        await asyncio.wait([task])
    except asyncio.CancelledError:
        task.cancel()
        await asyncio.wait([task])
        raise
    return task


@asynccontextmanager
async def connect(url: str | None = None) -> AsyncIterator[Gate]:
    """Gives a gate to an `async with` block once a proxy has responded. The default URL is `fencegate.connect`'s."""
    gate = Gate(url)
    try:
        await gate._pool.run(_reads.ping(gate._timeout))
        yield gate
    finally:
        await gate.close()

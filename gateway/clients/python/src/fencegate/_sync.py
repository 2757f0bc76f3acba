"""The synchronous API."""

import inspect
import threading
from collections.abc import Callable, Iterator

from . import _reads
from ._errors import InDoubt, LockLost
from ._exchange import T
from ._lease import Lease, LockView, Payload
from ._locks import Locks, ProcessLocks
from ._pool import Pool
from ._reads import Cursor, Holder, Record
from ._url import parse


class HeldLock(LockView):
    """A lock that is renewed in the background until it is released or lost. Thread-safe."""

    def __init__(self, lease: Lease, locks: Locks, pool: Pool) -> None:
        super().__init__(lease)
        self._locks = locks
        self._pool = pool
        self._writing = threading.Lock()

    def write(self, payload: Payload, *more: Payload, if_next: int | None = None) -> int:
        """Appends all payloads exactly once, or none, and returns the first one's offset.

        Raises `OffsetMismatch` unless that offset is `if_next`, and `LockLost` once the lock is lost.
        """
        # A forked process may have inherited the mutex in its locked state.
        with threading.Lock() if self._lease.is_inherited else self._writing:
            return self._pool.run(self._lease.append((payload, *more), if_next))

    def on_lost(self, callback: Callable[[LockLost], object]) -> None:
        """Calls back once, on a new thread, if the lock is lost before it is released."""
        _refuse_coroutine(callback)
        self._lease.on_lost(lambda loss: threading.Thread(target=callback, args=(loss,), daemon=True).start())

    def release(self) -> None:
        """Releases the lock. Raises `LockLost` if it was lost, and neither a write nor `is_held` has shown that."""
        self.__exit__(None)

    def __enter__(self) -> "HeldLock":
        self._lease.check_open()
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        self._pool.run(self._locks.release(self._lease, failure is not None))


class Gate:
    """The connections to the proxies. It is thread-safe, and may be used after a fork. Times are in seconds."""

    def __init__(self, url: str | None = None) -> None:
        """Creates a gate that connects at its first use."""
        settings = parse(url)
        self._timeout = settings.timeout
        self._pool = Pool(settings)
        self._locks = ProcessLocks(settings)

    def lock(self, name: str, *, ttl: float | None = None, timeout: float | None = None) -> HeldLock:
        """Waits for a lock, and fences its earlier holders. It is not reentrant.

        Raises `LockTaken` after `timeout`, which may be 0. Without one, it also waits through outages.
        """
        locks = self._locks.get()
        return HeldLock(self._pool.run(locks.acquire(name, ttl, timeout)), locks, self._pool)

    def lead(self, name: str, job: Callable[[HeldLock], T], *, ttl: float | None = None) -> T:
        """Runs a job as the leader of an election, and returns its result. It starts again if it loses the lock."""
        _refuse_coroutine(job)
        while True:
            with self.lock(name, ttl=ttl) as held:
                held._lease.is_loss_seen = True
                try:
                    result = job(held)
                except (LockLost, InDoubt):
                    if not held._lease.loss():
                        raise
                if not held._lease.loss():
                    return result

    def read(self, name: str, bookmark: str | int = "start") -> Iterator[Record]:
        """Yields the records up to now: after a bookmark, from an offset, or from the `"first"` that remains."""
        return self._records(Cursor(name, bookmark, self._timeout, is_following=False))

    def follow(self, name: str, bookmark: str | int = "start") -> Iterator[Record]:
        """Like `read`, but then yields each new record. It waits through outages."""
        return self._records(Cursor(name, bookmark, self._timeout, is_following=True))

    def _records(self, cursor: Cursor) -> Iterator[Record]:
        while not cursor.is_done:
            yield from self._pool.run(cursor.next_page())

    def bookmark(self, name: str) -> str:
        """Returns the bookmark after the newest record."""
        return self._pool.run(_reads.bookmark(name, self._timeout))

    def last(self, name: str) -> bytes | None:
        """Returns the newest record's payload, or None."""
        return self._pool.run(_reads.last(name, self._timeout))

    def holder(self, name: str) -> Holder | None:
        """Returns who holds a lock or leads an election, or None."""
        return self._pool.run(_reads.holder(name, self._timeout))

    def close(self) -> None:
        """Releases this process's locks, and disconnects. Calls that are waiting raise `RuntimeError`."""
        self._pool.close()
        self._locks.get().close()

    def __enter__(self) -> "Gate":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _refuse_coroutine(function: object) -> None:
    if inspect.iscoroutinefunction(function):
        raise TypeError("This gate would never await an async function. Use fencegate.asyncio.")


def connect(url: str | None = None) -> Gate:
    """Returns a gate once a proxy has responded. The default is `FENCEGATE_URL`, or else the proxy on this host."""
    gate = Gate(url)
    gate._pool.run(_reads.ping(gate._timeout))
    return gate

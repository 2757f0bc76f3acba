"""Appends that share one command, and so one commit."""

from collections import deque
from collections.abc import Callable

from ._errors import InDoubt
from ._native import new_reentrant_lock
from ._tasks import Event

# The gateway's limits for a batch.
_RECORDS_MAX = 1000
_LENGTH_MAX = 1 << 20

_SEND_BATCHES_MAX = 4


class Batch:
    """The payloads of several calls. It takes more until its turn comes."""

    def __init__(self) -> None:
        self.parts: list[list[bytes]] = []
        self.is_started = False
        self.offsets: list[int] = []  # Of each part, once they are stored.
        self.error: Exception | None = None
        self.done = Event()
        self._records = 0
        self._length = 0

    def try_add(self, payloads: list[bytes]) -> bool:
        """The first part is always taken, so that the gateway refuses one that is too large."""
        records, length = self._records + len(payloads), self._length + sum(map(len, payloads))
        if self.parts and (self.is_started or records > _RECORDS_MAX or length > _LENGTH_MAX):
            return False
        self.parts.append(payloads)
        self._records, self._length = records, length
        return True


class Sends:
    """The records that `send` has queued under one lock, and their first failure. Thread-safe."""

    def __init__(self) -> None:
        self.failure: Exception | None = None
        self._batches: deque[Batch] = deque()
        self._is_newest_open = False
        self._mutex = new_reentrant_lock()

    def add(self, payloads: list[bytes], start: Callable[[Batch], None]) -> Batch | None:
        """Passes each new batch to `start`. If too many are queued, it returns the one that the caller must await."""
        with self._mutex:
            if not (self._is_newest_open and self._batches and self._batches[-1].try_add(payloads)):
                batch = Batch()
                batch.try_add(payloads)
                self._is_newest_open = False
                start(batch)  # First, or an interrupt could leave a batch that never ends.
                self._batches.append(batch)
                self._is_newest_open = True
            return self._batches[-1 - _SEND_BATCHES_MAX] if len(self._batches) > _SEND_BATCHES_MAX else None

    def close_newest(self) -> None:
        """Keeps later records from overtaking a write that is queued next."""
        self._is_newest_open = False

    def newest(self) -> Batch | None:
        with self._mutex:
            return self._batches[-1] if self._batches else None

    def on_started(self, batch: Batch) -> None:
        with self._mutex:
            batch.is_started = True

    def on_ended(self, batch: Batch) -> None:
        with self._mutex:
            self.failure = self.failure or batch.error
            if batch in self._batches:
                self._batches.remove(batch)
        batch.done.set()

    def take_failure(self) -> Exception | None:
        """The failure stays until every batch after the failed one has been dropped."""
        with self._mutex:
            failure = self.failure
            if not self._batches:
                self.failure = None
            return failure

    def final_failure(self, name: str) -> Exception | None:
        """For a lock that has ended. Batches are left only if its gate has stopped."""
        with self._mutex:
            failure, self.failure = self.failure, None
            if self._batches and not failure:
                return InDoubt("IN_DOUBT", f"The gate has stopped before all records were stored: resource={name}")
            return failure

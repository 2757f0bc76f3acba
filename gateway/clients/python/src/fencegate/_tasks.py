"""Cooperative tasks for a gate's own thread. asyncio cannot serve there, because gevent patches what it is built on.

An operation is a generator. To wait, it yields an event and a deadline, and continues after either. Not thread-safe.
"""

import heapq
import itertools
import logging
import math
from collections import OrderedDict, deque
from collections.abc import Callable, Generator
from contextlib import suppress
from time import monotonic
from typing import Any, TypeAlias, TypeVar

from ._native import log

T = TypeVar("T")


class Event:
    def __init__(self) -> None:
        self.is_set = False
        self.waiters: dict[Task, None] = {}

    def set(self) -> None:
        self.is_set = True
        for task in list(self.waiters):
            task.wake()


Operation: TypeAlias = Generator[tuple[Event, float], None, T]


class Limiter:
    """Admits its waiters in order. The limit may change."""

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self.holders = 0
        self._queue: OrderedDict[Event, None] = OrderedDict()

    def acquire(self, deadline: Callable[[], float] = lambda: math.inf) -> Operation[bool]:
        """Returns False once the deadline, which may move, has passed."""
        if self.holders < self.limit and not self._queue:
            self.holders += 1
            return True
        admitted = Event()
        self._queue[admitted] = None
        try:
            while not admitted.is_set and monotonic() < deadline():
                yield admitted, deadline()
        except Exception:
            if admitted.is_set:
                self.release()
            raise
        finally:
            self._queue.pop(admitted, None)
        return admitted.is_set

    def release(self) -> None:
        self.holders -= 1
        while self._queue and self.holders < self.limit:
            self.holders += 1
            self._queue.popitem(last=False)[0].set()


class Task:
    def __init__(self, scheduler: "Scheduler", operation: Operation[Any]) -> None:
        self.ended = Event()
        self._scheduler = scheduler
        self._operation = operation
        self._event: Event | None = None
        self._timer = 0

    def wake(self) -> None:
        self._stop_waiting()
        self._scheduler.ready.append(self)

    def step(self, error: Exception | None = None) -> None:
        """Runs the operation up to its next wait. An error is raised in it, and must end it."""
        if self.ended.is_set:
            return
        self._stop_waiting()
        outer, self._scheduler.current = self._scheduler.current, self
        try:
            event, deadline = self._operation.throw(error) if error else next(self._operation)
            while event.is_set:
                event, deadline = next(self._operation)
        except MemoryError:
            raise  # It may have left shared state half changed, so it ends all tasks.
        except Exception as end:
            if not isinstance(end, StopIteration) and end is not error:
                log(logging.ERROR, "A background task failed", error=end)
            self._scheduler.tasks.remove(self)
            self.ended.set()
            return
        finally:
            self._scheduler.current = outer
        self._event = event
        event.waiters[self] = None
        if deadline < math.inf:
            self._timer = self._scheduler.start_timer(self, deadline)

    def discard(self) -> None:
        """Ends the operation, of which only the `finally` blocks run. The scheduler must not be used again."""
        with suppress(Exception):
            self._operation.close()

    def _stop_waiting(self) -> None:
        if self._event:
            del self._event.waiters[self]
            self._event = None
            self._scheduler.cancel_timer(self._timer)


class Scheduler:
    def __init__(self) -> None:
        self.tasks: set[Task] = set()
        self.current: Task | None = None
        self.ready: deque[Task] = deque()
        self._timer_ids = itertools.count(1)
        self._timers: dict[int, Task] = {}
        self._deadlines: list[tuple[float, int]] = []  # A heap, which also has cancelled timers.

    def spawn(self, operation: Operation[Any]) -> Task:
        """Starts a task, which runs at once up to its first wait."""
        task = Task(self, operation)
        self.tasks.add(task)
        task.step()
        return task

    def as_member(self, group: set[Task], operation: Operation[T]) -> Operation[T]:
        """Keeps the current task in a group while an operation runs."""
        task = self.current
        assert task
        group.add(task)
        try:
            return (yield from operation)
        finally:
            group.remove(task)

    def start_timer(self, task: Task, deadline: float) -> int:
        if len(self._deadlines) > 2 * len(self._timers) + 64:
            self._deadlines = sorted(entry for entry in self._deadlines if entry[1] in self._timers)
        timer = next(self._timer_ids)
        self._timers[timer] = task
        heapq.heappush(self._deadlines, (deadline, timer))
        return timer

    def cancel_timer(self, timer: int) -> None:
        self._timers.pop(timer, None)

    def next_deadline(self) -> float:
        return self._deadlines[0][0] if self._deadlines else math.inf

    def run_due(self, now: float) -> None:
        while self.next_deadline() <= now:
            if task := self._timers.get(heapq.heappop(self._deadlines)[1]):
                task.wake()
        while self.ready:
            self.ready.popleft().step()

"""Wakes the callers that wait for a gate's reactor."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Protocol, TypeAlias

from ._native import Job
from ._reactor import Reactor

# Runs a job on the caller's event loop or hub, from another thread.
Dispatcher: TypeAlias = Callable[[Job], object]


class Awaited(Protocol):
    def abandon(self) -> None: ...


class Notifier:
    """Wakes each event loop once per duty cycle. Every wake gives up the interpreter's lock, possibly for long."""

    def __init__(self, reactor: Reactor) -> None:
        # Maps each call to the function that wakes its caller after a failure of the reactor. Any thread may change it.
        self.waiting: dict[Awaited, Job] = {}
        self._reactor = reactor
        self._batches: dict[Dispatcher, list[tuple[Job, Awaited]]] = {}

    def add(self, dispatcher: Dispatcher, wake: Job, call: Awaited) -> None:
        if dispatcher not in self._batches:
            self._batches[dispatcher] = []
            self._reactor.deferred.append(partial(self._flush, dispatcher))
        self._batches[dispatcher].append((wake, call))

    def wake_after_failure(self) -> None:
        for call, wake in self.waiting.copy().items():
            with suppress(RuntimeError, ValueError):  # The caller is already awake, or its event loop or hub is gone.
                wake()
            self.waiting.pop(call, None)

    def _flush(self, dispatcher: Dispatcher) -> None:
        batch = self._batches.pop(dispatcher)

        def wake_all() -> None:
            for wake, _ in batch:
                wake()

        try:
            dispatcher(wake_all)
        except (RuntimeError, ValueError):  # The event loop is closed, or the hub destroyed.
            for _, call in batch:
                call.abandon()
        # If the loop closes before it has run the task, only the task's garbage collection abandons the call.
        for _, call in batch:
            self.waiting.pop(call, None)

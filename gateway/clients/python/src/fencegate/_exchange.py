"""Commands and their repeats, without I/O.

An operation is a generator, so that the synchronous and the asyncio API share it. It yields a `Request` and is sent the
reply or thrown the error, or it yields the seconds to pause. If its caller is cancelled or interrupted, it is closed.
"""

import logging
import random
from collections.abc import Generator
from time import monotonic
from typing import Any, NamedTuple, TypeAlias, TypeVar

from ._errors import FencegateError, InDoubt, Unreachable

T = TypeVar("T")
Word: TypeAlias = bytes | str | int

log = logging.getLogger("fencegate")

# How long the proxy holds a waiting command. A short time shows a silent proxy, and lets a closed gate end the wait.
BLOCK_MS = 2000

_ATTEMPT_MIN = 0.05
_WARNING_INTERVAL = 60
_TRANSIENT = frozenset({"UNREACHABLE", "IN_DOUBT", "RECOVERING", "NOT_OWNER", "SUPERSEDED", "TOO_MANY_CONNECTIONS"})


class Request(NamedTuple):
    words: tuple[Word, ...]
    timeout: float
    extension: float  # Added to the timeout if the proxy responds on another connection.


Operation: TypeAlias = Generator[Request | float, Any, T]


class Exchange:
    """Repeats commands until they have a verdict, or the deadline has passed."""

    def __init__(self, deadline: float, attempt: float) -> None:
        self.deadline = deadline
        self.attempt = attempt
        self.sent_at = 0.0
        self.was_repeated = False
        self.in_doubt = False

    @classmethod
    def within(cls, timeout: float) -> "Exchange":
        return cls(monotonic() + timeout, timeout / 3)

    def send(self, *words: Word, block_ms: int = 0) -> Operation[Any]:
        pause = 0.0
        warned_at = monotonic()
        while True:
            self.sent_at = monotonic()
            timeout = min(self.attempt + block_ms / 1000, self.deadline - self.sent_at)
            # A repeat would wait for slow commits again. Time for one attempt at the next proxy always remains.
            extension = min(self.attempt, self.deadline - self.sent_at - timeout - self.attempt)
            try:
                return (yield Request(words, max(timeout, _ATTEMPT_MIN), max(extension, 0)))
            except FencegateError as error:
                if error.verdict not in _TRANSIENT:
                    raise
                self.was_repeated = True
                self.in_doubt |= isinstance(error, InDoubt)
                if monotonic() + pause >= self.deadline:
                    raise Unreachable("UNREACHABLE", error.message) from error
                if monotonic() - warned_at >= 3 * self.attempt:
                    warned_at = monotonic() + _WARNING_INTERVAL
                    log.warning("%s is still being repeated: %s", words[0], error)
            yield pause * random.uniform(0.5, 1)
            pause = min(max(2 * pause, 0.02), 1, self.attempt)

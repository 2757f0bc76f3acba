"""Commands and their repeats."""

import logging
from collections.abc import Callable
from time import monotonic
from typing import Any

from ._errors import FencegateError, InDoubt, LoginRefused, Unreachable
from ._former import RenewalCopy
from ._native import log
from ._pool import Lane, Pool, Refused, jitter
from ._resp import Word, encode
from ._tasks import Event, Limiter, Operation

# The shortest block, which counts against the window. With 0, the proxy would not skip a waiter that has died.
POLL_MS = 1

_WARNING_INTERVAL = 60
_TRANSIENT = frozenset({"UNREACHABLE", "IN_DOUBT", "RECOVERING", "NOT_OWNER", "SUPERSEDED", "TOO_MANY_CONNECTIONS"})


class Exchange:
    """Repeats commands until they have a verdict, or the deadline has passed.

    The default deadline is the gate's timeout, which does not count the time in a queue that is moving.
    """

    def __init__(self, pool: Pool, deadline: float | None = None, attempt: float | None = None) -> None:
        self.deadline = monotonic() + pool.timeout if deadline is None else deadline
        self.is_deadline_fixed = deadline is not None
        self.sent_at = 0.0
        self.was_repeated = False
        self.in_doubt = False
        self.doubt_deadline: Callable[[], float] = lambda: 0  # A command in doubt is repeated until then, if later.
        self._login_refusals = 0  # They add up over the repeats, so that a dead proxy hides no wrong secret.
        self._pool = pool
        self._attempt = attempt or pool.timeout / 3

    def send(self, command: str, *arguments: Word, block_ms: int = 0, is_idempotent: bool = True) -> Operation[Any]:
        lane = self._pool.lanes[command]
        self._login_refusals = 0
        pause = 0.0
        cause = ""
        started_at = monotonic()
        renewal = RenewalCopy(self._pool.former) if command == "FG.RENEW" else None
        while True:
            request = encode((command, *arguments, *(("BLOCK", block_ms) if block_ms else ())))
            try:
                reply = yield from self._send_once(lane, request, block_ms, renewal)
            except FencegateError as error:
                now = monotonic()
                if error.verdict not in _TRANSIENT:
                    lane.verdict_at = now
                    raise
                lane.failed_at = now
                block_ms = min(block_ms, POLL_MS)  # All waiters may have failed together.
                self.was_repeated = True
                self.in_doubt |= isinstance(error, InDoubt)
                if self.in_doubt and not is_idempotent:
                    raise
                # The last attempt has little time, and its timeout must not hide why the others have failed.
                if not (cause and error.message.endswith("cause=timeout")):
                    cause = error.message
                if now + pause >= self._end():
                    raise Unreachable("UNREACHABLE", cause) from error
                if now >= max(started_at + 3 * self._attempt, lane.next_warning_at):
                    lane.next_warning_at = now + _WARNING_INTERVAL
                    log(logging.WARNING, "%s is still being repeated: %s", command, error)
            else:
                lane.verdict_at = monotonic()
                if renewal and reply is renewal.success:
                    self.sent_at = renewal.sent_at
                return reply
            yield Event(), monotonic() + pause * jitter.uniform(0.5, 1)
            pause = min(max(2 * pause, 0.02), 1, self._attempt)

    def enter(self, queue: Limiter, lane: Lane) -> Operation[None]:
        """Acquires a limiter whose holders send commands in that lane."""
        queued_at = monotonic()

        def deadline() -> float:
            return self.deadline + (0 if self.is_deadline_fixed else max(lane.verdict_at - queued_at, 0))

        if not (yield from queue.acquire(lambda: max(deadline(), self._end()))):
            raise Unreachable("UNREACHABLE", "The command was not sent, because earlier ones still await their replies")
        self.deadline = deadline()

    def _end(self) -> float:
        return max(self.deadline, self.doubt_deadline()) if self.in_doubt else self.deadline

    def _send_once(self, lane: Lane, request: bytes, block_ms: int, renewal: RenewalCopy | None) -> Operation[Any]:
        is_windowed = block_ms <= POLL_MS
        if is_windowed:
            yield from self.enter(lane, lane)
        else:
            lane.blocked += 1
        try:
            refusals = 0
            while True:
                self.sent_at = monotonic()
                try:
                    block = block_ms / 1000
                    return (yield from self._pool.call(lane, request, self._attempt, block, self._end(), renewal))
                except Refused as refused:
                    refusals += 1
                    self._login_refusals += isinstance(refused.error, LoginRefused)
                    if max(refusals, self._login_refusals) >= self._pool.proxy_count:
                        raise refused.error from None
        finally:
            if is_windowed:
                lane.release()
            else:
                lane.blocked -= 1

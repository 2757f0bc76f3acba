"""What the synchronous and the asyncio `HeldLock` share."""

import copy
import weakref
from collections.abc import Callable, Sequence
from functools import partial
from typing import TypeAlias

from . import _writes
from ._batches import Batch
from ._client import Call, Client
from ._errors import LockLost
from ._lease import Lease
from ._nesting import Blocks, own_blocks
from ._request import TTL_MIN, check_seconds
from ._tasks import Operation, T

Payload: TypeAlias = bytes | bytearray | memoryview | str


def once(callback: Callable[[LockLost], object]) -> Callable[[LockLost], object]:
    """Drops all calls but the first, because each lock of a set reports its loss, and a report may be repeated."""
    uncalled = [callback]

    def call_once(loss: LockLost) -> object:
        try:
            first = uncalled.pop()
        except IndexError:
            return None
        return first(loss)

    return call_once


def _copy(payloads: Sequence[Payload]) -> list[bytes]:
    if not all(isinstance(payload, Payload) for payload in payloads):
        raise TypeError("A payload must be bytes or str. For a batch, call write(a, b) or write(*payloads).")
    return [payload.encode() if isinstance(payload, str) else bytes(payload) for payload in payloads]


class BaseHeldLock:
    """Checks arguments on the caller's thread, and returns the calls for a subclass to run."""

    def __init__(self, lease: Lease, client: Client) -> None:
        self._lease = lease
        self._client = client
        self._is_released = False
        self._blocks: Blocks | None = None  # Those of the caller that has entered it.
        lease.is_owned = weakref.ref(self)

    @property
    def name(self) -> str:
        return self._lease.name

    @property
    def token(self) -> int:
        """The fencing token, which is higher than that of every earlier holder."""
        return self._lease.token

    @property
    def next_offset(self) -> int:
        """The offset that the next record gets."""
        return self._lease.next_offset

    @property
    def is_held(self) -> bool:
        """False once the lock is released or lost."""
        if self._lease.loss():
            self._lease.is_loss_seen = True
            return False
        return not self._is_released

    def __repr__(self) -> str:
        return f"HeldLock(name={self.name!r}, token={self.token})"

    def _append(self, payloads: Sequence[Payload], if_next: int | None) -> Call[int]:
        data = _copy(payloads)
        if if_next is None:
            return self._queue(_writes.append_with_others(self._lease, data))
        if isinstance(if_next, str | bytes):
            raise TypeError(f"An offset must be int: {if_next=}")
        return self._write(_writes.append(self._lease, data, if_next))

    def _send(self, payloads: Sequence[Payload]) -> Call[None] | None:
        """Returns the wait for room, if there is none."""
        data = _copy(payloads)
        lease = self._lease
        if (failure := lease.sends.failure) and not lease.is_inherited:
            raise copy.copy(failure)
        lease.check_held()
        batch = lease.sends.add(data, self._start_sending)
        return self._await_sends(_writes.await_stored(batch)) if batch else None

    def _start_sending(self, batch: Batch) -> None:
        """If the reactor has stopped, the batch stays queued, and the next flush fails."""
        reactor = self._client.reactor
        reactor.post(partial(reactor.spawn, _writes.store_sent(self._lease, batch)))

    def _flush(self) -> Call[None] | None:
        """Returns the wait for the records that were sent, if any are pending. `_raise_send_failure` must follow."""
        lease = self._lease
        if lease.is_inherited or not (lease.sends.newest() or (lease.sends.failure and lease.writing.holders)):
            return None
        return self._await_sends(_writes.flush(lease))

    def _await_sends(self, wait: Operation[None]) -> Call[None]:
        return Call(wait, error_of_failure=partial(_writes.error_of_failure, self._lease))

    def _raise_send_failure(self) -> None:
        if not self._lease.is_inherited and (failure := self._lease.sends.take_failure()):
            raise copy.copy(failure)

    def _trim(self, before: int) -> Call[None]:
        if type(before) is not int:
            raise TypeError(f"An offset must be int: {before=}")
        if before < 0:
            raise ValueError(f"An offset cannot be negative: {before=}")
        return self._write(_writes.trim(self._lease, before))

    def _delete(self) -> Call[None]:
        return self._write(_writes.delete(self._lease))

    def _write(self, write: Operation[T]) -> Call[T]:
        return self._queue(_writes.in_order(self._lease, write))

    def _queue(self, write: Operation[T]) -> Call[T]:
        lease = self._lease
        _writes.check_writable(lease)
        lease.sends.close_newest()
        return Call(
            write,
            undo=lambda _: _writes.on_interrupted(lease),
            error_of_failure=lambda reason: _writes.error_of_failure(lease, reason),
        )

    def _extend(self, ttl: float) -> Call[None]:
        check_seconds("ttl", ttl, TTL_MIN)
        if self._lease.request.renew:
            raise RuntimeError(
                f"Only a lock with renew=False can be extended; this one is renewed: resource={self.name}"
            )
        self._lease.check_held()
        return Call(self._lease.extend(ttl))

    def _listen(self, listener: Callable[[LockLost], object]) -> None:
        lease = self._lease
        lease.add_listener(listener)
        if not self._client.reactor.post(lease.report_loss) and (loss := lease.loss()):
            listener(loss)

    def _enter(self) -> None:
        if self._is_released:
            raise RuntimeError(f"The lock is released, so acquire it again: resource={self.name}")
        self._lease.has_job = True
        if self._lease.closed.is_set:  # The gate has closed since the grant, so another holder may be working.
            self._lease.check_held()
        try:
            self._blocks = own_blocks()
            self._blocks[self._client.pool, self.name] = self._lease
        except MemoryError:
            self._client.reactor.on_out_of_memory()
            raise

    def _leave(self) -> None:
        self._is_released = True
        key = (self._client.pool, self.name)
        if self._blocks and self._blocks.get(key) is self._lease:
            self._blocks.pop(key, None)

    def _release(self) -> Call[None]:
        self._leave()
        return Call(self._client.locks.release(self._lease), is_shielded=True)

    def _raise_unflushed(self, is_failing: bool) -> None:
        """A leader that has lost its lock starts again instead."""
        lease = self._lease
        if is_failing or lease.is_inherited or (lease.request.is_leader and lease.loss()):
            return
        if failure := lease.sends.final_failure(lease.name):
            lease.is_loss_seen = True
            raise copy.copy(failure)

    def _raise_unseen_loss(self, is_failing: bool) -> None:
        lease = self._lease
        if loss := lease.loss():
            was_seen, lease.is_loss_seen = lease.is_loss_seen, True
            if not (was_seen or is_failing or lease.is_inherited):
                raise LockLost(loss.verdict, f"{loss.message} Writes that have returned are stored.")

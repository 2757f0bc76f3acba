"""The appends, trims and deletions of a lock, which run in call order. Appends that wait together share a command."""

import copy
import logging
from itertools import accumulate, chain
from math import inf
from time import monotonic

from ._batches import Batch
from ._errors import FencegateError, InDoubt, InvalidRequest, LockLost, OffsetMismatch
from ._exchange import Exchange
from ._lease import Lease
from ._native import log
from ._resp import Word
from ._tasks import Operation, T


def in_order(lease: Lease, write: Operation[T]) -> Operation[T]:
    lease.open_batch = None
    yield from lease.writing.acquire()
    try:
        check_writable(lease)
        return (yield from write)
    finally:
        lease.writing.release()


def check_writable(lease: Lease) -> None:
    lease.check_held()
    if failure := lease.sends.failure:  # The write would follow a gap.
        raise copy.copy(failure)


def append_with_others(lease: Lease, payloads: list[bytes]) -> Operation[int]:
    """Each caller waits for its turn. The first of a batch stores all of it, and the others find their results."""
    batch = lease.open_batch
    if not (batch and batch.try_add(payloads)):
        batch = lease.open_batch = Batch()
        batch.try_add(payloads)
    index = len(batch.parts) - 1
    try:
        yield from lease.writing.acquire()
    except Exception:
        if batch.is_started:
            on_interrupted(lease)
        else:
            batch.parts[index] = []
        raise
    try:
        if not batch.is_started:
            yield from _store(lease, batch)
        if _must_split(batch):
            check_writable(lease)
            return (yield from append(lease, payloads, None))
    finally:
        lease.writing.release()
    if batch.error:
        raise copy.copy(batch.error)
    return batch.offsets[index]


def store_sent(lease: Lease, batch: Batch) -> Operation[None]:
    """Stores a batch of `lease.sends`, unless an earlier one has failed."""
    lease.open_batch = None
    yield from lease.writing.acquire()
    try:
        lease.sends.on_started(batch)
        yield from _store(lease, batch)
        if _must_split(batch):
            batch.error = yield from _store_singly(lease, batch)
        if batch.error and not lease.sends.failure:
            log(logging.WARNING, "Records that were sent have failed: resource=%s cause=%s", lease.name, batch.error)
        lease.sends.on_ended(batch)
    finally:
        lease.writing.release()


def await_stored(batch: Batch) -> Operation[None]:
    yield batch.done, inf


def flush(lease: Lease) -> Operation[None]:
    """After a failure it also waits until the writes that were queued behind that have been dropped."""
    if batch := lease.sends.newest():
        yield batch.done, inf
    if lease.sends.failure:
        yield from lease.writing.acquire()
        lease.writing.release()


def _store(lease: Lease, batch: Batch) -> Operation[None]:
    batch.is_started = True
    try:
        check_writable(lease)
        offset = yield from append(lease, list(chain.from_iterable(batch.parts)), None)
        batch.offsets = list(accumulate(map(len, batch.parts), initial=offset))
    except (FencegateError, RuntimeError) as error:
        batch.error = error.with_traceback(None)
    except Exception:
        batch.error = InDoubt("IN_DOUBT", f"The write may have been stored: resource={lease.name}")
        raise
    finally:
        if lease.open_batch is batch:
            lease.open_batch = None


def _must_split(batch: Batch) -> bool:
    """A payload that is too large must not fail the other calls."""
    return isinstance(batch.error, InvalidRequest) and len(batch.parts) > 1


def _store_singly(lease: Lease, batch: Batch) -> Operation[Exception | None]:
    """Returns the error at which it has stopped."""
    try:
        for payloads in batch.parts:
            check_writable(lease)
            yield from append(lease, payloads, None)
    except (FencegateError, RuntimeError) as error:
        return error
    return None


def on_interrupted(lease: Lease) -> None:
    lease.lose("IN_DOUBT", "a write was interrupted, and may have been stored")


def error_of_failure(lease: Lease, reason: str) -> InDoubt:
    """For a write that the gate has given up with all its other calls. Runs on the caller's thread."""
    lease.is_loss_seen = True
    return InDoubt("IN_DOUBT", f"The write may have been stored: resource={lease.name} reason={reason}")


def append(lease: Lease, payloads: list[bytes], if_next: int | None) -> Operation[int]:
    offset = lease.next_offset
    # The proxy would take an earlier offset for a repeat, and accept it if the payload were the same.
    if if_next is not None and if_next != offset:
        raise OffsetMismatch("OFFSET_MISMATCH", f"resource={lease.name} ifNext={if_next} nextOffset={offset}")
    lease.may_have_delayed_write |= yield from _write(lease, "FG.APPEND", offset, *payloads)
    lease.next_offset = offset + len(payloads)
    return offset


def trim(lease: Lease, before: int) -> Operation[None]:
    if before > lease.next_offset:
        raise OffsetMismatch("OFFSET_MISMATCH", f"resource={lease.name} {before=} nextOffset={lease.next_offset}")
    lease.may_have_delayed_write |= yield from _write(lease, "FG.TRIM", before)


def delete(lease: Lease) -> Operation[None]:
    if lease.may_have_delayed_write:  # Its offset would become valid again. Only a new token fences it.
        lease.lose("LEASE_LOST", "a delayed copy of a write could follow the deletion, so acquire it again to delete")
        lease.check_held()
    if lease.has_deleted:  # With ONCE, the proxy would take it for a repeat.
        yield from _write(lease, "FG.DELETE", is_idempotent=False)
    else:
        yield from _write(lease, "FG.DELETE", "ONCE")
    lease.has_deleted = True
    lease.next_offset = 0


def _write(lease: Lease, command: str, *arguments: Word, is_idempotent: bool = True) -> Operation[bool]:
    """Returns whether an earlier attempt may still be on its way.

    Giving up a write in doubt loses the lock, so it is repeated while the lock is held, for up to one TTL.
    """
    exchange = Exchange(lease.pool)
    end = monotonic() + lease.ttl
    exchange.doubt_deadline = lambda: 0 if lease.loss() or lease.closed.is_set else min(lease.deadline, end)
    lease.unsettled_writes += 1
    try:
        yield from exchange.send(command, lease.ticket, *arguments, is_idempotent=is_idempotent)
    except FencegateError as error:
        raise _on_failed(lease, error, exchange.in_doubt) from None
    except Exception:
        on_interrupted(lease)
        raise
    if not exchange.was_repeated:
        lease.unsettled_writes -= 1
    return exchange.in_doubt


def _on_failed(lease: Lease, error: FencegateError, in_doubt: bool) -> FencegateError:
    # Even STALE_TOKEN proves nothing then, because a successor may have read the record and deleted it.
    if in_doubt:
        error = InDoubt("IN_DOUBT", f"The write may have been stored: resource={lease.name}. {error.message}")
    elif isinstance(error, OffsetMismatch):
        error = LockLost(error.verdict, error.message)
    if isinstance(error, InDoubt | LockLost):
        lease.is_loss_seen = True
        lease.lose(error.verdict, error.message)
    return error

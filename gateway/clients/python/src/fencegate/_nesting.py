"""Finds acquires that would wait for ever, because their caller is inside the `with` block of that lock.

Runs on the caller's thread.
"""

import asyncio
import threading
from collections.abc import Iterable
from contextvars import ContextVar
from typing import TypeAlias

from ._lease import Lease
from ._pool import Pool

Blocks: TypeAlias = dict[tuple[Pool, str], Lease]

# A new task inherits the context of its creator, for which it may well wait. So the value names its caller.
_entered: ContextVar[tuple[object, Blocks] | None] = ContextVar("fencegate.entered", default=None)


def _caller() -> object:
    try:
        return asyncio.current_task()
    except RuntimeError:
        return threading.get_ident()


def own_blocks() -> Blocks:
    """Returns the leases whose blocks the calling thread, greenlet or task is in."""
    entered, caller = _entered.get(), _caller()
    if not entered or entered[0] != caller:
        _entered.set(entered := (caller, {}))
    return entered[1]


def is_own(pool: Pool, name: str) -> bool:
    lease = own_blocks().get((pool, name))
    return lease is not None and lease.request.renew and not (lease.closed.is_set or lease.loss())


def refuse_own(pool: Pool, names: Iterable[str], timeout: float | None) -> None:
    for name in names:
        if timeout is None and is_own(pool, name):
            raise RuntimeError(
                f"The caller holds this lock, so the call would wait for itself: resource={name}."
                " Locks are not reentrant; pass on the HeldLock."
            )

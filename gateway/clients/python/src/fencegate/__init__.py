"""Fenced locks, semaphores, logs and elections through a Fencegate proxy. `fencegate.asyncio` has them for asyncio.

with fencegate.connect(url) as gate, gate.lock("orders") as held:
    held.write(b"hello")
"""

from ._errors import (
    FencegateError,
    HistoryChanged,
    HistoryTrimmed,
    InDoubt,
    InvalidRequest,
    LimitReached,
    LockLost,
    LockTaken,
    LoginRefused,
    NotAllowed,
    OffsetMismatch,
    PermitsMismatch,
    Unreachable,
)
from ._feed import FeedPage, FeedRecord
from ._reads import Holder, Record, Waiter
from ._sync import Gate, HeldLock, LockSet, Permit, Semaphore, connect

__all__ = [
    "FeedPage",
    "FeedRecord",
    "FencegateError",
    "Gate",
    "HeldLock",
    "HistoryChanged",
    "HistoryTrimmed",
    "Holder",
    "InDoubt",
    "InvalidRequest",
    "LimitReached",
    "LockLost",
    "LockSet",
    "LockTaken",
    "LoginRefused",
    "NotAllowed",
    "OffsetMismatch",
    "Permit",
    "PermitsMismatch",
    "Record",
    "Semaphore",
    "Unreachable",
    "Waiter",
    "connect",
]

"""Fenced locks, logs and leader election through a Fencegate proxy. `fencegate.asyncio` has the same for asyncio.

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
    Unreachable,
)
from ._reads import Holder, Record
from ._sync import Gate, HeldLock, connect

__all__ = [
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
    "LockTaken",
    "LoginRefused",
    "NotAllowed",
    "OffsetMismatch",
    "Record",
    "Unreachable",
    "connect",
]

"""The connection for leases that a gate has left.

A new one needs a login, which overloaded servers may not check within a TTL. Until it is ready, renewals are also
sent on the former one.
"""

from time import monotonic
from typing import Any

from ._connection import Connection, Reply
from ._errors import FencegateError


class FormerConnection:
    """Runs on the reactor. Without leases to renew it keeps nothing, because a connection takes a slot of its proxy."""

    def __init__(self) -> None:
        self.connection: Connection | None = None
        self._leases = 0

    def add_lease(self) -> None:
        self._leases += 1

    def remove_lease(self) -> None:
        self._leases -= 1
        if not self._leases:
            self.drop()

    def offer(self, connection: Connection) -> None:
        if self._leases and connection.settled.is_set and not connection.failure:
            self.drop()
            self.connection = connection

    def drop(self) -> None:
        """A connection that is in use is closed by its last user."""
        if self.connection and not self.connection.users:
            self.connection.close()
        self.connection = None


class RenewalCopy:
    """One renewal on the former connection. It outlasts an attempt at a new one, which may fail sooner."""

    def __init__(self, former: FormerConnection) -> None:
        self.sent_at = 0.0
        self._former = former
        self._reply: Reply | None = None

    @property
    def is_pending(self) -> bool:
        return self._reply is not None and not self._reply.is_set

    @property
    def success(self) -> Any:
        """The reply, or None unless the lease was renewed."""
        return self._reply.value if self._reply and not isinstance(self._reply.value, FencegateError) else None

    def send(self, request: bytes) -> None:
        connection = self._former.connection
        if connection and not (connection.failure or self.is_pending or self.success):
            self.sent_at = monotonic()
            self._reply = connection.send(request)

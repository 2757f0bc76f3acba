"""A gate's connections to its current proxy: one for leases, and one for records, which may be large."""

import copy
import random
from dataclasses import replace
from time import monotonic
from typing import Any

from ._connection import Connection, Reply
from ._errors import FencegateError, InDoubt, LoginRefused, Unreachable
from ._former import FormerConnection, RenewalCopy
from ._proxies import Proxies
from ._reactor import Reactor
from ._tasks import Event, Limiter, Operation
from ._url import Address, Settings

# How long the proxy holds a waiting command. A short time shows a silent proxy.
BLOCK_MS = 2000
# With many waiting commands it is longer, or their repeats would overload the servers.
_BLOCK_SPREAD_MS = 50
_BLOCK_MAX_MS = 60_000

_ROUND_TRIP_MAX = 1
_ATTEMPT_MIN = 0.05
_IDLE_TIME = 60  # A connection that ends after this much silence was closed for being idle.
_SLOW_BYTES_PER_SECOND = 64 * 1024
_SENDING_TIME_MAX = 16
_SPARE_DELAY = 0.25  # If the next proxy has not responded by then, the spares are tried beside it.
_POLL = 0.02

jitter = random.SystemRandom()  # It leaves the application's seeded generator alone.


class Refused(Exception):
    """A proxy has refused the handshake, which another may accept."""

    def __init__(self, error: FencegateError) -> None:
        self.error = error


class Lane(Limiter):
    """Limits the commands of one kind in flight, so that a burst of them delays no other kind."""

    def __init__(self, purpose: str, window: int) -> None:
        super().__init__(window)
        self.purpose = purpose
        self.verdict_at = 0.0
        self.failed_at = 0.0
        self.next_warning_at = 0.0
        self.blocked = 0

    @property
    def is_responsive(self) -> bool:
        return self.verdict_at > self.failed_at


class _Proxy:
    def __init__(self, address: Address) -> None:
        self.address = address
        self.shared: dict[str, Connection] = {}

    @property
    def is_connected(self) -> bool:
        return any(each.settled.is_set and not each.failure for each in self.shared.values())


class Pool:
    """Runs on the reactor."""

    def __init__(self, reactor: Reactor, settings: Settings) -> None:
        self.timeout = settings.timeout
        self.lanes = {
            "FG.RENEW": Lane("leases", 128),
            **dict.fromkeys(("FG.RELEASE", "FG.CANCEL", "FG.LASTEND"), Lane("leases", 128)),
            **dict.fromkeys(
                ("FG.ACQUIRE", "FG.HOLDER", "FG.LEASES", "FG.WAITERS", "FG.FREE", "FG.CLAIMS", "PING"),
                Lane("leases", 128),
            ),
            **dict.fromkeys(("FG.APPEND", "FG.TRIM", "FG.DELETE"), Lane("records", 128)),
            **dict.fromkeys(("FG.READ", "FG.FEED", "FG.GET", "FG.LIST"), Lane("records", 32)),
        }
        self.former = FormerConnection()
        self.settled_token = 0  # The highest that was released as settled.
        self._reactor = reactor
        self._settings = settings
        self._proxies = Proxies(settings.hosts)
        self._proxy = _Proxy(self._proxies.current)
        self._is_trying_spares = False

    @property
    def failure(self) -> str | None:
        """Why no command is sent any more. Any thread may read it."""
        return self._reactor.failure

    @property
    def proxy_count(self) -> int:
        return len(self._proxies.order)

    def next_block_ms(self, command: str) -> int:
        return jitter.randint(BLOCK_MS, min(BLOCK_MS + self.lanes[command].blocked * _BLOCK_SPREAD_MS, _BLOCK_MAX_MS))

    def call(
        self, lane: Lane, request: bytes, attempt: float, block: float, deadline: float, renewal: RenewalCopy | None
    ) -> Operation[Any]:
        """Sends a command once. It raises `InDoubt` if that was sent and has no reply."""
        connection = self._take(lane)
        proxy = self._proxy
        connection.users += 1
        try:
            value: Any = None
            if not connection.settled.is_set:
                if renewal:
                    renewal.send(request)
                value = yield from _await_handshake(connection, attempt, deadline, renewal)
            if value is None:
                if lane.purpose == "leases" and proxy is self._proxy:
                    self.former.drop()
                if block > BLOCK_MS / 1000:
                    connection.long_block_end = max(connection.long_block_end, monotonic() + block + attempt)
                    if not connection.has_heartbeat:
                        self._reactor.spawn(self._send_heartbeats(connection))
                reply = connection.send(request, may_be_large=lane.purpose == "records" and not block)
                value = yield from _await_reply(connection, reply, attempt, block, deadline)
                if not reply.is_set:
                    self._close_if_dead(connection)
            if not isinstance(value, FencegateError):
                return value
            if isinstance(value, InDoubt | Unreachable | LoginRefused) or connection.failure:
                self._leave(proxy)
            if value is connection.failure and not isinstance(value, Unreachable):
                raise Refused(copy.copy(value))
            raise copy.copy(value)
        finally:
            connection.users -= 1
            self._give_back(proxy, lane, connection)

    def _send_heartbeats(self, connection: Connection) -> Operation[None]:
        """Detects a silent proxy while all commands have long blocks."""
        connection.has_heartbeat = True
        attempt = self.timeout / 3
        while connection.users and not connection.failure and monotonic() < connection.long_block_end:
            if (pause := BLOCK_MS / 1000 - connection.silence()) > 0:
                yield Event(), monotonic() + pause
                continue
            yield from _await_reply(connection, connection.probe(), attempt, 0, monotonic() + attempt)
            self._close_if_dead(connection)
        connection.has_heartbeat = False

    def _close_if_dead(self, connection: Connection) -> None:
        if connection.is_probe_unanswered and self._is_silent(connection):
            connection.close("timeout")  # Commands with a long block move too.

    def _take(self, lane: Lane) -> Connection:
        proxy = self._proxy
        connection = proxy.shared.get(lane.purpose)
        if connection and not connection.failure:
            # Callers that always give up early never reach a timeout.
            if monotonic() < connection.long_block_end or not self._is_silent(connection):
                return connection
            self._leave(proxy)
        # A stopping proxy closes its connections one by one, and still accepts new ones.
        if any(_was_dropped(other) for other in (connection, *proxy.shared.values()) if other):
            self._leave(proxy)
        connection = Connection(self._reactor, self._settings, self._proxy.address, self._proxies.on_hosts)
        self._proxy.shared[lane.purpose] = connection
        return connection

    def _is_silent(self, connection: Connection) -> bool:
        return connection.silence() >= self.timeout / 3 + BLOCK_MS / 1000 + _sending_time(connection)

    def _give_back(self, proxy: _Proxy, lane: Lane, connection: Connection) -> None:
        if not connection.users and connection not in (proxy.shared.get(lane.purpose), self.former.connection):
            connection.close()

    def _leave(self, proxy: _Proxy) -> None:
        """Moves to the next proxy. Commands in flight may still get their replies from this one."""
        if proxy is self._proxy:
            self._proxies.advance()
            self._move()
            if self._proxies.spares() and not self._is_trying_spares:
                self._reactor.spawn(self._try_spares(proxy.address))

    def _move(self) -> None:
        proxy, self._proxy = self._proxy, _Proxy(self._proxies.current)
        if leases := proxy.shared.get("leases"):
            self.former.offer(leases)
        for connection in proxy.shared.values():
            if not connection.users and connection is not self.former.connection:
                connection.close()
        proxy.shared.clear()

    def _try_spares(self, left: Address) -> Operation[None]:
        """Connects to all spares at once. It does not log in, because a login needs the servers."""
        self._is_trying_spares = True
        probes: dict[Address, Connection] = {}
        try:
            yield Event(), monotonic() + _SPARE_DELAY
            if self._proxy.address == left or not self._proxy.is_connected:
                anonymous = replace(self._settings, login=None)
                spares = self._proxies.spares()
                jitter.shuffle(spares)
                probes = {spare: Connection(self._reactor, anonymous, spare) for spare in spares}
            end = monotonic() + self.timeout / 3
            while probes and monotonic() < end and not self._reactor.is_closed:
                yield Event(), monotonic() + _POLL
                for spare in [spare for spare, probe in probes.items() if probe.settled.is_set]:
                    probe = probes.pop(spare)
                    if not isinstance(probe.failure, Unreachable):
                        self._on_spare_responded(spare)
                        end = 0
                    probe.close()
        finally:
            self._is_trying_spares = False
            for probe in probes.values():
                probe.close()

    def _on_spare_responded(self, spare: Address) -> None:
        is_chosen = not self._proxy.is_connected
        self._proxies.on_responded(spare, is_chosen=is_chosen)
        if is_chosen:
            connecting = list(self._proxy.shared.values())
            self._move()
            for connection in connecting:
                connection.close("timeout")  # Its commands have not been sent.


def _sending_time(connection: Connection) -> float:
    """Returns an allowance for a slow link. The kernel's buffers hide how far a large request has got."""
    return min(connection.backlog_length / _SLOW_BYTES_PER_SECOND, _SENDING_TIME_MAX)


def _was_dropped(connection: Connection) -> bool:
    return connection.failure is not None and connection.failed_at - connection.received_at < _IDLE_TIME


def _await_handshake(
    connection: Connection, attempt: float, deadline: float, renewal: RenewalCopy | None
) -> Operation[Any]:
    """Returns None once the connection is ready, or its failure, or the reply of a renewal that succeeds first."""
    start = monotonic()
    while not connection.settled.is_set:
        if renewal and renewal.success:
            return renewal.success
        if connection.received_at > start:  # A handshake that makes progress may outlast the deadline.
            round_trip = min(connection.round_trip, _ROUND_TRIP_MAX)
            deadline = max(deadline, connection.received_at + 2 * round_trip + _ROUND_TRIP_MAX)
        end = max(min(max(start, connection.received_at) + attempt, deadline), start + _ATTEMPT_MIN)
        if monotonic() >= end:
            return Unreachable("UNREACHABLE", connection.describe("timeout"))
        yield connection.settled, min(end, monotonic() + _POLL) if renewal and renewal.is_pending else end
    return connection.failure


def _await_reply(connection: Connection, reply: Reply, attempt: float, block: float, deadline: float) -> Operation[Any]:
    now = monotonic()
    link_time = min(2 * connection.round_trip, 2 * _ROUND_TRIP_MAX, max(attempt, _ROUND_TRIP_MAX))
    timeout = max(min(attempt + block, deadline - now), link_time, _ATTEMPT_MIN)
    # A repeat would wait for slow commits again. Time for one attempt at the next proxy always remains.
    extension = max(min(attempt, deadline - now - timeout - attempt), 0)
    is_behind_backlog = _sending_time(connection) == _SENDING_TIME_MAX
    end = now + timeout + _sending_time(connection)

    yield reply, end - extension / 4
    if extension and not reply.is_set:
        probed_at = monotonic()
        connection.probe()
        yield reply, probed_at + extension / 4
        if connection.received_at > probed_at:
            yield reply, end + extension
    while not reply.is_set and is_behind_backlog and monotonic() < connection.backlog_moved_at + _SENDING_TIME_MAX:
        yield reply, connection.backlog_moved_at + _SENDING_TIME_MAX
    while not reply.is_set and connection.parser.is_in_reply and monotonic() < connection.received_at + attempt:
        yield reply, connection.received_at + attempt
    return reply.value if reply.is_set else InDoubt("IN_DOUBT", connection.describe("timeout"))

"""One connection to a proxy: its handshake, and the commands that await their replies."""

import _socket
import os
import ssl
from collections.abc import Callable
from functools import partial
from time import monotonic
from typing import Any

from ._errors import FencegateError, InDoubt, LoginRefused, Unreachable
from ._native import run_aside
from ._reactor import Reactor
from ._resp import Parser, encode
from ._tasks import Event
from ._tls import TlsSession
from ._url import LABEL_LENGTH_MAX, Address, Settings

_READ_LENGTH = 64 * 1024
_PING = encode(["PING"])
_HOSTS = encode(["FG.HOSTS"])


class Reply(Event):
    value: Any = None  # It may be an error.


class Connection:
    """Runs on the reactor."""

    def __init__(
        self, reactor: Reactor, settings: Settings, address: Address, on_hosts: Callable[[Any], None] | None = None
    ) -> None:
        self.settled = Event()  # It is ready, or has failed.
        self.failure: FencegateError | None = None
        self.failed_at = 0.0
        self.received_at = monotonic()
        self.backlog_length = 0  # Of the requests without a reply that a slow link may still be carrying.
        self.backlog_moved_at = 0.0
        self.round_trip = 0.0  # Of the handshake's longest step.
        self.long_block_end = 0.0  # Until then, a live proxy may be silent.
        self.has_heartbeat = False
        self.users = 0
        self._busy_since = 0.0
        self.parser = Parser()
        self._reactor = reactor
        self._settings = settings
        self._address = address
        self._on_hosts = on_hosts
        self._socket: _socket.socket | None = None
        self._tls: TlsSession | None = None
        self._secret = ""
        self._is_logging_in = settings.login is not None
        self._is_labelling = on_hosts is not None  # Otherwise it is a probe, which acquires nothing.
        self._requests: list[bytes] = []
        self._output = bytearray()
        self._is_congested = False
        self._next_number = 0
        self._pending: dict[int, tuple[Reply, int]] = {}
        self._probe: Reply | None = None
        run_aside(self._connect_or_fail)

    @property
    def is_busy(self) -> bool:
        return bool(self._pending)

    @property
    def is_probe_unanswered(self) -> bool:
        return self._probe is not None and not self._probe.is_set

    def silence(self) -> float:
        """Returns for how long the proxy has sent nothing, although it owes a reply."""
        is_owed = self.is_busy or not self.settled.is_set
        return monotonic() - max(self.received_at, self._busy_since) if is_owed else 0

    def send(self, request: bytes, *, may_be_large: bool = False) -> Reply:
        length = len(request) if may_be_large else 0
        if not self.is_busy:
            self._busy_since = monotonic()
        reply = Reply()
        self._pending[self._next_number] = (reply, length)
        self._next_number += 1
        self.backlog_length += length
        self._write(request)
        return reply

    def probe(self) -> Reply:
        """Makes a live proxy send something. The commands that are late together share one probe."""
        if not self._probe or self._probe.is_set:
            self._probe = self.send(_PING)
        return self._probe

    def describe(self, cause: object) -> str:
        address = f"host={self._address[0]} port={self._address[1]}"
        if isinstance(cause, ssl.SSLCertVerificationError):
            reason = getattr(cause, "verify_message", cause.args[0]).rstrip(".")
            return f"The proxy's certificate is refused: {reason}. Check the URL's host and ca: {address}"
        return f"No reply from the proxy{self._scheme_advice(cause)}: {address} cause={cause}"

    def _scheme_advice(self, cause: object) -> str:
        """Either side closes the connection if only the other uses TLS."""
        if self.settled.is_set or not self._socket or cause == "timeout":
            return ""
        if self._tls:
            return " (one without TLS needs fencegate+tcp://, and one with proxy.tls.client.ca needs cert and key)"
        return " (one with TLS needs fencegate+tls://)"

    def close(self, cause: object = "closed by the client") -> None:
        self._fail(Unreachable("UNREACHABLE", self.describe(cause)))

    def _fail(self, failure: FencegateError) -> None:
        if self.failure:
            return
        self.failure, self.failed_at = failure, monotonic()
        self.settled.set()
        if self._socket:
            self._reactor.close_socket(self._socket)
            self._socket = None
        for reply, _ in self._pending.values():
            reply.value = InDoubt("IN_DOUBT", failure.message)
            reply.set()
        self._pending.clear()

    def _connect_or_fail(self) -> None:
        """Runs on a thread of its own, because a name server or a file may be slow."""
        try:
            self._connect()
        except MemoryError:
            self._reactor.on_out_of_memory()

    def _connect(self) -> None:
        settings = self._settings
        try:
            secret = settings.login.next_secret() if settings.login else ""
            tls = settings.tls.start_session(self._address[0]) if settings.tls else None
            stream = _open_socket(self._address, settings.timeout / 3)
        except (OSError, ValueError) as failure:
            self._reactor.post(partial(self.close, str(failure)))
            return
        if not self._reactor.post(partial(self._on_connected, stream, tls, secret)):
            stream.close()

    def _on_connected(self, stream: _socket.socket, tls: TlsSession | None, secret: str) -> None:
        if self.failure:
            stream.close()
            return
        self._socket, self._tls, self._secret = stream, tls, secret
        self.received_at = monotonic()
        self._reactor.watch(stream, self._on_ready)
        if login := self._settings.login:
            self._write(encode(["AUTH", login.name, secret]))
        if self._is_labelling:
            self._write(encode(["CLIENT", "SETNAME", self._settings.label or _label()]))
        self._write(encode(["FG.MULTIPLEX"]))

    def _write(self, request: bytes) -> None:
        if not self._requests:
            self._reactor.deferred.append(self._flush)
        self._requests.append(request)

    def _flush(self) -> None:
        data = b"".join(self._requests)
        self._requests.clear()
        if not self._socket:
            return
        try:
            self._output += self._tls.encrypt(data) if self._tls else data
            if self._output:
                del self._output[: self._socket.send(self._output)]
        except BlockingIOError:
            pass
        except OSError as failure:
            self.close(failure)
            return
        if self._is_congested != bool(self._output):
            self._is_congested = bool(self._output)
            self._reactor.watch(self._socket, self._on_ready, has_output=self._is_congested)

    def _on_ready(self) -> None:
        try:
            self._receive()
        except BlockingIOError:
            pass
        except (OSError, ValueError) as failure:
            self.close(failure)
        if self._is_congested or not self.settled.is_set:
            self._flush()

    def _receive(self) -> None:
        data = self._socket.recv(_READ_LENGTH) if self._socket else b""
        if not self.settled.is_set:
            self.round_trip = max(self.round_trip, monotonic() - self.received_at)
        plain = self._tls.decrypt(data) if self._tls else data
        for value in self.parser.feed(plain):
            if self.settled.is_set:
                self._on_reply(value)
            else:
                self._on_handshake_reply(value)
        if not data or (self._tls and self._tls.is_closed):
            self.close("closed by the proxy")
        else:
            self.received_at = monotonic()

    def _on_handshake_reply(self, value: Any) -> None:
        if isinstance(value, FencegateError):
            self._fail(self._on_login_refused(value) if isinstance(value, LoginRefused) else value)
        elif self._is_logging_in and self._settings.login:
            self._is_logging_in = False
            self._settings.login.on_accepted(self._secret)
        elif self._is_labelling:
            self._is_labelling = False
        else:
            if self._on_hosts:
                self._next_number = 1  # Request 0 gets a reply at each change, so nobody awaits it.
                self._write(_HOSTS)
            self.settled.set()

    def _on_reply(self, value: Any) -> None:
        number = None
        if isinstance(value, list):
            number, value = value
            if number == 0 and self._on_hosts:
                self._on_hosts(value)
                return
        if not isinstance(number, int) or number not in self._pending:
            self.close(value if isinstance(value, FencegateError) else "an unexpected reply")
            return
        reply, length = self._pending.pop(number)
        if length:
            self.backlog_length -= length
            self.backlog_moved_at = monotonic()
        reply.value = self._on_login_refused(value) if isinstance(value, LoginRefused) else value
        reply.set()

    def _on_login_refused(self, refusal: LoginRefused) -> FencegateError:
        login = self._settings.login
        if login and login.on_refused(self._secret):
            return Unreachable("UNREACHABLE", f"The login is no longer accepted: name={login.name} cause={refusal}")
        if refusal.verdict == "NOAUTH":
            return LoginRefused("NOAUTH", "The proxy requires a login. Add credentials=FILE to the URL.")
        return refusal


def _label() -> bytes:
    """Returns `host:pid`. A long host name is truncated here, or the proxy would truncate the PID."""
    suffix = b":%d" % os.getpid()
    return _socket.gethostname().encode("ascii", "replace")[: LABEL_LENGTH_MAX - len(suffix)] + suffix


def _open_socket(address: Address, timeout: float) -> _socket.socket:
    """Uses the module `_socket`, which gevent does not patch. The addresses of a name share the timeout."""
    candidates = _socket.getaddrinfo(*address, 0, _socket.SOCK_STREAM)
    cause = "the name has no address"
    for family, kind, protocol, _, target in candidates:
        stream = None
        try:
            stream = _socket.socket(family, kind, protocol)
            stream.settimeout(timeout / min(len(candidates), 3))
            stream.connect(target)
            stream.setblocking(False)
            stream.setsockopt(_socket.IPPROTO_TCP, _socket.TCP_NODELAY, 1)
            stream.setsockopt(_socket.SOL_SOCKET, _socket.SO_KEEPALIVE, 1)
            return stream
        except OSError as failure:
            cause = str(failure)
            if stream:
                stream.close()
    raise OSError(cause)

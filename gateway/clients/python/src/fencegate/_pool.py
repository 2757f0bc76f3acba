"""Connections to the proxies. Each carries one command at a time, so a wait delays no other."""

import asyncio
import os
import sys
import time
from contextlib import suppress
from typing import Any

import redis
import redis.asyncio

from ._errors import FencegateError, InDoubt, LoginRefused, Unreachable, error_of
from ._exchange import Operation, Request, T
from ._url import Settings

if sys.version_info >= (3, 11, 3):
    from asyncio import timeout as _timeout
else:
    from async_timeout import timeout as _timeout  # redis-py brings it.

_IDLE_MAX = 32
_FAILURES = (redis.RedisError, OSError, asyncio.TimeoutError)
_REFUSALS = (redis.AuthenticationError, redis.ResponseError)

# The connections of the parent process. Closing them, even by garbage collection, could disturb its event loop.
_inherited: list[object] = []


class _Pool:
    def __init__(self, settings: Settings) -> None:
        self.is_closed = False
        self._settings = settings
        self._idle: list[tuple[int, Any]] = []
        self._owner: tuple[int, object] = (0, None)
        self._moves = 0  # It selects the proxy.
        self._probed_at = self._heard_at = 0.0

    def _take(self, loop: object = None) -> tuple[int, Any]:
        if self.is_closed:
            raise RuntimeError("The gate is closed")
        self._adopt(loop)
        try:
            return self._idle.pop()
        except IndexError:
            return self._moves, None

    def _adopt(self, loop: object) -> None:
        """Drops the connections of another process or event loop."""
        if (owner := (os.getpid(), loop)) != self._owner:
            if owner[0] != self._owner[0]:
                _inherited.extend(self._idle)
            self._idle, self._owner = [], owner

    def _keep(self, moves: int, connection: Any) -> bool:
        is_kept = moves == self._moves and len(self._idle) < _IDLE_MAX and not self.is_closed
        if is_kept:
            self._idle.append((moves, connection))
        return is_kept

    def _drain(self) -> list[Any]:
        idle, self._idle = self._idle, []
        return [connection for _, connection in idle]

    def _claim_probe(self, interval: float) -> bool:
        """Lets the commands that are late together share one probe."""
        is_due = time.monotonic() - self._probed_at >= interval
        if is_due:
            self._probed_at = time.monotonic()
        return is_due

    def _was_heard(self, moves: int, since: float) -> bool:
        return moves == self._moves and self._heard_at > since

    def _options(self, moves: int, *, logs_in: bool = True) -> dict[str, Any]:
        settings = self._settings
        host, port = settings.hosts[moves % len(settings.hosts)]
        options: dict[str, Any] = {"host": host, "port": port, "socket_keepalive": True}
        if settings.login and logs_in:
            options["username"], options["password"] = settings.login.name, settings.login.next_secret()
        if settings.tls_files is not None:
            ca, cert, key = map(settings.tls_files.get, ("ca", "cert", "key"))
            options.update(ssl_ca_certs=ca, ssl_certfile=cert, ssl_keyfile=key)
            options.update(ssl_cert_reqs="required", ssl_check_hostname=True)
        return options

    def _on_connected(self, connection: Any) -> None:
        if self._settings.login:
            self._settings.login.on_accepted(connection.password)

    def _error(self, moves: int, connection: Any, failure: BaseException, is_sent: bool) -> FencegateError:
        """Translates a failure, and moves to the next proxy if this one may be the cause."""
        error: FencegateError
        if isinstance(failure, redis.AuthenticationError):
            error = LoginRefused("NOAUTH", "The proxy requires a login. Add credentials=FILE to the URL.")
        elif isinstance(failure, redis.ResponseError):
            error = error_of(str(failure))
        else:
            host, port = self._settings.hosts[moves % len(self._settings.hosts)]
            message = f"No reply from the proxy: host={host} port={port} cause={str(failure) or 'timeout'}"
            error = InDoubt("IN_DOUBT", message) if is_sent else Unreachable("UNREACHABLE", message)
        login = self._settings.login
        if isinstance(error, LoginRefused) and login and login.on_refused(connection.password):
            error = Unreachable("UNREACHABLE", f"The login is no longer accepted: name={login.name} cause={error}")
        if moves == self._moves and (isinstance(error, InDoubt | Unreachable) or "CONNECTIONS" in error.verdict):
            self._moves += 1
        return error


class Pool(_Pool):
    """Runs operations on the calling thread. Thread-safe."""

    def run(self, operation: Operation[T]) -> T:
        try:
            step = next(operation)
            while True:
                try:
                    reply = self._call(step)
                except FencegateError as error:
                    step = operation.throw(error)
                else:
                    step = operation.send(reply)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            operation.close()

    def _call(self, request: Request | float) -> Any:
        if not isinstance(request, Request):
            return time.sleep(request)
        moves, connection = self._take()
        is_sent = is_reusable = False
        try:
            if connection is None or moves != self._moves:
                moves, connection = self._moves, self._create(request.timeout)
                connection.connect()
                self._on_connected(connection)
            is_sent = True
            connection.send_command(*request.words)
            if not self._await_reply(moves, connection, request):
                raise TimeoutError
            reply = connection.read_response()
            is_reusable = True
            return reply
        except redis.DataError as invalid:
            raise TypeError(str(invalid)) from None
        except _FAILURES as failure:
            error = self._error(moves, connection, failure, is_sent)
            is_reusable = is_sent and isinstance(failure, redis.ResponseError) and not isinstance(error, LoginRefused)
            raise error from None
        finally:
            if connection is not None and not (is_reusable and self._keep(moves, connection)):
                connection.disconnect()

    def _await_reply(self, moves: int, connection: Any, request: Request) -> bool:
        sent_at = time.monotonic()
        probe_timeout = request.extension / 4
        if connection.can_read(request.timeout - probe_timeout):
            return True
        if request.extension and self._claim_probe(probe_timeout):
            self._probe(probe_timeout)
        if connection.can_read(max(sent_at + request.timeout - time.monotonic(), 0)):
            return True
        return self._was_heard(moves, sent_at) and bool(connection.can_read(request.extension))

    def _probe(self, timeout: float) -> None:
        connection = self._create(timeout, is_probe=True)
        try:
            with suppress(*_FAILURES):
                with suppress(*_REFUSALS):
                    connection.send_command("PING")
                    connection.read_response()
                self._heard_at = time.monotonic()
        finally:
            connection.disconnect()

    def _create(self, timeout: float, *, is_probe: bool = False) -> Any:
        kind: Any = redis.Connection if self._settings.tls_files is None else redis.SSLConnection
        limit = timeout if is_probe else self._settings.timeout / 3
        options = self._options(self._moves, logs_in=not is_probe)
        return kind(**options, socket_timeout=limit, socket_connect_timeout=min(timeout, limit))

    def close(self) -> None:
        self.is_closed = True
        self._adopt(None)
        for connection in self._drain():
            connection.disconnect()


class AsyncPool(_Pool):
    """Runs operations on the running event loop."""

    async def run(self, operation: Operation[T]) -> T:
        try:
            step = next(operation)
            while True:
                try:
                    reply = await (self._call(step) if isinstance(step, Request) else asyncio.sleep(step))
                except FencegateError as error:
                    step = operation.throw(error)
                else:
                    step = operation.send(reply)
        except StopIteration as end:
            result: T = end.value
            return result
        finally:
            operation.close()

    async def _call(self, request: Request) -> Any:
        moves, connection = self._take(asyncio.get_running_loop())
        is_sent = is_reusable = False
        try:
            if connection is not None and moves != self._moves:
                await _disconnect(connection)
            end = asyncio.get_running_loop().time() + request.timeout
            async with _timeout(request.timeout) as limit:
                if connection is None or moves != self._moves:
                    moves, connection = self._moves, self._create()
                    await connection.connect()
                    self._on_connected(connection)
                is_sent = True
                await connection.send_command(*request.words)
                reply = await self._read_reply(moves, connection, request, limit, end)
            is_reusable = True
            return reply
        except redis.DataError as invalid:
            raise TypeError(str(invalid)) from None
        except _FAILURES as failure:
            error = self._error(moves, connection, failure, is_sent)
            is_reusable = is_sent and isinstance(failure, redis.ResponseError) and not isinstance(error, LoginRefused)
            raise error from None
        finally:
            if connection is not None and not (is_reusable and self._keep(moves, connection)):
                await _disconnect(connection)

    async def _read_reply(self, moves: int, connection: Any, request: Request, limit: Any, end: float) -> Any:
        """Postpones the `limit`, which expires at the loop's time `end`, if the proxy responds to a probe."""
        loop = asyncio.get_running_loop()
        sent_at = time.monotonic()
        probe_timeout = request.extension / 4

        async def extend() -> None:
            if self._claim_probe(probe_timeout):
                await self._probe(probe_timeout)
            else:
                await asyncio.sleep(probe_timeout)
            if self._was_heard(moves, sent_at):
                with suppress(RuntimeError):  # It has just expired.
                    (limit.reschedule if hasattr(limit, "reschedule") else limit.update)(end + request.extension)

        watchers: list[asyncio.Handle | asyncio.Task[None]] = []
        if request.extension:
            watchers.append(loop.call_at(end - 2 * probe_timeout, lambda: watchers.append(loop.create_task(extend()))))
        try:
            return await connection.read_response()
        finally:
            for watcher in watchers:
                watcher.cancel()

    async def _probe(self, timeout: float) -> None:
        connection = self._create(is_probe=True)
        try:
            with suppress(*_FAILURES):
                with suppress(*_REFUSALS):
                    async with _timeout(timeout):
                        await connection.send_command("PING")
                        await connection.read_response()
                self._heard_at = time.monotonic()
        finally:
            await _disconnect(connection)

    def _create(self, *, is_probe: bool = False) -> Any:
        kind: Any = redis.asyncio.Connection if self._settings.tls_files is None else redis.asyncio.SSLConnection
        return kind(**self._options(self._moves, logs_in=not is_probe), socket_timeout=None)

    async def close(self) -> None:
        self.is_closed = True
        self._adopt(asyncio.get_running_loop())
        for connection in self._drain():
            await _disconnect(connection)


async def _disconnect(connection: Any) -> None:
    with suppress(*_FAILURES):
        await connection.disconnect(nowait=True)

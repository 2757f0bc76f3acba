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

# The connections of the parent process. Closing them, even by garbage collection, could disturb its event loop.
_inherited: list[object] = []


class _Pool:
    def __init__(self, settings: Settings) -> None:
        self.is_closed = False
        self._settings = settings
        self._idle: list[tuple[int, Any]] = []
        self._owner: tuple[int, object] = (0, None)
        self._moves = 0  # It selects the proxy.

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

    def _options(self, moves: int) -> dict[str, Any]:
        settings = self._settings
        host, port = settings.hosts[moves % len(settings.hosts)]
        options: dict[str, Any] = {"host": host, "port": port, "socket_keepalive": True}
        if settings.login:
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
            if not connection.can_read(request.timeout):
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

    def _create(self, timeout: float) -> Any:
        kind: Any = redis.Connection if self._settings.tls_files is None else redis.SSLConnection
        limit = self._settings.timeout / 3
        return kind(**self._options(self._moves), socket_timeout=limit, socket_connect_timeout=min(timeout, limit))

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
            async with _timeout(request.timeout):
                if connection is None or moves != self._moves:
                    kind: Any = redis.asyncio.SSLConnection
                    kind = redis.asyncio.Connection if self._settings.tls_files is None else kind
                    moves, connection = self._moves, kind(**self._options(self._moves), socket_timeout=None)
                    await connection.connect()
                    self._on_connected(connection)
                is_sent = True
                await connection.send_command(*request.words)
                reply = await connection.read_response()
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

    async def close(self) -> None:
        self.is_closed = True
        self._adopt(asyncio.get_running_loop())
        for connection in self._drain():
            await _disconnect(connection)


async def _disconnect(connection: Any) -> None:
    with suppress(*_FAILURES):
        await connection.disconnect(nowait=True)

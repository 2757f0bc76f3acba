"""A relay between a package and a proxy, which loses, delays and changes commands and replies."""

import asyncio
import ssl
import threading
from collections import Counter
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from contextlib import suppress
from typing import Any

from servers import Servers

CHUNK_LENGTH = 16 * 1024
OUTAGE = b"UNREACHABLE The partition is down"
Handler = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


async def read_value(stream: asyncio.StreamReader) -> tuple[Any, bytes]:
    """Returns the next value of the Redis protocol, and its bytes."""
    line = await stream.readuntil(b"\r\n")
    if line.startswith(b"*"):
        elements = [await read_value(stream) for _ in range(int(line[1:]))]
        return [value for value, _ in elements], line + b"".join(data for _, data in elements)
    if line.startswith(b"$") and int(line[1:]) >= 0:
        data = await stream.readexactly(int(line[1:]) + 2)
        return data[:-2], line + data
    return line[1:-2], line


class Relay:
    """It has TLS on both sides if the servers have. Scenarios set its fields from their own threads."""

    def __init__(self, servers: Servers) -> None:
        self.servers = servers
        self.losses: list[bytes] = []  # A connection is closed in place of the reply to each of these, once.
        self.delays: dict[bytes, float] = {}  # Of the replies to these commands, as if commits were slow.
        self.secrets: list[bytes] = []  # If there are any, only these log in, each in place of the real one.
        self.bytes_per_second = 0
        self.unreachable = b""  # Acquires of this name fail, as if its partition were down.
        self.is_silent = False
        self.is_of_earlier_release = False
        self.knows_settled = True
        self.loses_settled = False  # Such a release succeeds without effect, as if the sequencer had lost it.
        self.hosts: list[int] = []  # The ports that FG.HOSTS reports. With the real ones, a client could go around.
        self.flowing = threading.Event()  # Requests wait while it is clear.
        self.flowing.set()

        self.commands: Counter[bytes] = Counter()
        self.blocks: dict[str, int] = {}  # The latest BLOCK for each name, in milliseconds.
        self.refusals = 0
        self.ticket = b""  # Of the latest grant.
        self.earlier_ticket = b""  # Of the grant before that.
        self.dropped_replies: list[bytes] = []
        self.delayed_replies: list[bytes] = []
        self.connections: list[asyncio.StreamWriter] = []

        self._listeners: list[asyncio.Server] = []
        self._tasks: list[asyncio.Task[None] | None] = []
        self._stopped = asyncio.Event()
        port: Future[int] = Future()
        threading.Thread(target=asyncio.run, args=(self._serve(port),), daemon=True).start()
        self.port = port.result()

    def open_distant_port(self, round_trip: float) -> int:
        """Returns another port, which always has TLS, at the end of a link with that round trip."""
        return asyncio.run_coroutine_threadsafe(self._serve_distant(round_trip), self._loop).result()

    def close(self) -> None:
        self.flowing.set()
        self.close_connections()
        self._loop.call_soon_threadsafe(self._stopped.set)

    def close_connections(self) -> None:
        """Keeps listening, like a stopping proxy."""
        for connection in list(self.connections):
            self._loop.call_soon_threadsafe(connection.transport.abort)

    async def _serve(self, port: Future[int]) -> None:
        self._loop = asyncio.get_running_loop()
        port.set_result(await self._listen(self._forward, has_tls=self.servers.has_tls))
        await self._stopped.wait()
        for server in self._listeners:
            server.close()

    async def _listen(self, handler: Handler, *, has_tls: bool) -> int:
        async def serve(requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
            # Once the client has left, nothing else keeps the task from being collected while it awaits the proxy.
            self._tasks.append(asyncio.current_task())
            await handler(requests, client)

        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        tls.load_cert_chain(self.servers.certificate, self.servers.key)
        server = await asyncio.start_server(serve, "127.0.0.1", 0, ssl=tls if has_tls else None)
        self._listeners.append(server)
        return int(server.sockets[0].getsockname()[1])

    async def _serve_distant(self, round_trip: float) -> int:
        near_port = await self._listen(self._forward, has_tls=True)

        async def delay(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
            while data := await source.read(CHUNK_LENGTH):
                self._loop.call_later(round_trip / 2, write, sink, data)
            self._loop.call_later(round_trip / 2, sink.close)

        async def link(requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
            with suppress(OSError, asyncio.CancelledError):
                replies, near = await asyncio.open_connection("127.0.0.1", near_port)
                await asyncio.gather(delay(requests, near), delay(replies, client))

        return await self._listen(link, has_tls=False)

    async def _forward(self, requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        self.connections.append(client)
        tls = ssl.create_default_context(cafile=self.servers.certificate) if self.servers.has_tls else None
        with suppress(OSError, EOFError, asyncio.CancelledError):
            replies, proxy = await asyncio.open_connection("127.0.0.1", self.servers.port, ssl=tls)
            link = Link(self, client, proxy)
            try:
                await asyncio.gather(link.forward_requests(requests), link.forward_replies(replies))
            finally:
                proxy.transport.abort()
        client.close()


class Link:
    """One connection through a relay."""

    def __init__(self, relay: Relay, client: asyncio.StreamWriter, proxy: asyncio.StreamWriter) -> None:
        self._relay = relay
        self._client = client
        self._proxy = proxy
        self._requests: list[tuple[bytes, asyncio.Future[bytes]]] = []

    async def forward_requests(self, stream: asyncio.StreamReader) -> None:
        relay = self._relay
        while True:
            words, _ = await read_value(stream)
            command, reply = words[0].upper(), asyncio.Future[bytes]()
            relay.commands[command] += 1
            if words[-2:-1] == [b"BLOCK"]:
                relay.blocks[words[1].decode()] = int(words[-1])
            self._requests.append((command, reply))
            is_delayed = not relay.flowing.is_set() and await asyncio.to_thread(relay.flowing.wait)
            encoded = [b"$%d\r\n%s\r\n" % (len(word), word) for word in self._translate(command, words)]
            await self._send(self._proxy, b"*%d\r\n" % len(encoded) + b"".join(encoded))
            if is_delayed:  # The client may have left, and the proxy must still run the command.
                relay.delayed_replies.append(await reply)

    def _translate(self, command: bytes, words: list[bytes]) -> list[bytes]:
        relay = self._relay
        if command == b"AUTH" and relay.secrets:
            is_accepted = words[1] == b"alice" and words[2] in relay.secrets
            relay.refusals += not is_accepted
            return [command, relay.servers.principal.encode(), relay.servers.secret.encode() if is_accepted else b"no"]
        if command == b"FG.ACQUIRE" and words[1] == relay.unreachable:
            return [b"ECHO", OUTAGE]
        if command == b"FG.RELEASE" and words[-1] == b"SETTLED" and not relay.knows_settled:
            return [*words[:-1], b"UNKNOWN"]
        if command == b"FG.RELEASE" and words[-1] == b"SETTLED" and relay.loses_settled:
            return [b"ECHO", b"OK"]
        if command == b"FG.HOSTS":
            return [b"FG.UNKNOWN"]
        if relay.is_of_earlier_release and command == b"FG.MULTIPLEX":
            return [b"FG.UNKNOWN"]
        return words

    async def forward_replies(self, stream: asyncio.StreamReader) -> None:
        relay = self._relay
        is_multiplexed = False
        while True:
            value, data = await read_value(stream)
            if is_multiplexed:
                (command, reply), value = self._requests[int(value[0])], value[1]
                if command == b"FG.HOSTS" and relay.hosts:
                    hosts = b"".join(b"+127.0.0.1:%d\r\n" % port for port in relay.hosts)
                    data = b"*2\r\n:0\r\n*3\r\n+c1\r\n:1\r\n*%d\r\n%s" % (len(relay.hosts), hosts)
            else:
                command, reply = self._requests.pop(0)
                is_multiplexed = (command, value) == (b"FG.MULTIPLEX", b"OK")
            if value == OUTAGE:
                data = data.replace(b"$%d\r\n" % len(OUTAGE), b"-")
            if not reply.cancelled():
                reply.set_result(data)
            if command == b"FG.ACQUIRE" and isinstance(value, list) and value:
                relay.earlier_ticket, relay.ticket = relay.ticket, value[0]
            if command in relay.losses:
                relay.losses.remove(command)
                raise EOFError
            if relay.is_silent:
                relay.dropped_replies.append(data)
            elif delay := relay.delays.get(command):
                asyncio.get_running_loop().call_later(delay, write, self._client, data)
            else:
                await self._send(self._client, data)

    async def _send(self, stream: asyncio.StreamWriter, data: bytes) -> None:
        for start in range(0, len(data), CHUNK_LENGTH):
            chunk = data[start : start + CHUNK_LENGTH]
            if rate := self._relay.bytes_per_second:
                await asyncio.sleep(len(chunk) / rate)
            write(stream, chunk)


def write(stream: asyncio.StreamWriter, data: bytes) -> None:
    if not stream.is_closing():
        stream.write(data)

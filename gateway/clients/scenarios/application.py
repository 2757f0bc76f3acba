"""An application for gunicorn, uvicorn and Celery, whose request or task holds a lock. See runtimes.py."""

import asyncio
import os
import time
from pathlib import Path
from typing import Any

import fencegate
import fencegate.asyncio

NAME = os.environ["HOLDER_NAME"]
STOP = Path(os.environ["HOLDER_STOP"])
PERIOD = 0.2

# As in most applications, the gates exist before the server forks or patches its workers.
gate = fencegate.connect()
async_gate = fencegate.asyncio.Gate()


def is_running() -> bool:
    return not STOP.exists()


def hold() -> None:
    with gate.lock(NAME) as held:
        while is_running():
            held.write(str(held.next_offset))
            time.sleep(PERIOD)
        held.write("done")


def wsgi(environment: Any, start_response: Any) -> list[bytes]:
    hold()
    start_response("200 OK", [])
    return []


async def asgi(scope: Any, receive: Any, send: Any) -> None:
    async with async_gate.lock(NAME) as held:
        while is_running():
            await held.write(str(held.next_offset))
            await asyncio.sleep(PERIOD)
        await held.write("done")
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body"})

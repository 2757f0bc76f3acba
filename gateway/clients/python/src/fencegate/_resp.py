"""The Redis protocol, RESP2. Redis libraries cannot match the replies of a multiplexed connection."""

from collections.abc import Sequence
from typing import Any, TypeAlias

from ._errors import error_of

Word: TypeAlias = bytes | str | int

_ARRAY, _BYTES, _INTEGER, _STATUS, _ERROR = b"*$:+-"


def encode(words: Sequence[Word]) -> bytes:
    parts = [b"*%d\r\n" % len(words)]
    for word in words:
        if isinstance(word, str):
            word = word.encode()
        elif type(word) is int:
            word = b"%d" % word
        elif not isinstance(word, bytes):
            raise TypeError(f"A name or bookmark must be str, and an offset int: type={type(word).__name__}")
        parts.append(b"$%d\r\n%b\r\n" % (len(word), word))
    return b"".join(parts)


class Parser:
    def __init__(self) -> None:
        self._rest = b""
        self._arrays: list[tuple[list[Any], int]] = []  # The incomplete ones with their lengths, outermost first.

    @property
    def is_in_reply(self) -> bool:
        return bool(self._rest or self._arrays)

    def feed(self, data: bytes) -> list[Any]:
        """Returns the replies that are now complete, with errors as values. Raises `ValueError` for other protocols."""
        data = self._rest + data
        replies: list[Any] = []
        position = 0
        while (line_end := data.find(b"\r\n", position)) >= 0:
            kind, line, end = data[position], data[position + 1 : line_end], line_end + 2
            if kind == _ARRAY and int(line) > 0:
                self._arrays.append(([], int(line)))
            elif kind == _BYTES and (length := int(line)) >= 0:
                if end + length + 2 > len(data):
                    break
                self._add(data[end : end + length], replies)
                end += length + 2
            else:
                self._add(_value_of_line(kind, line), replies)
            position = end
        self._rest = data[position:]
        return replies

    def _add(self, value: Any, replies: list[Any]) -> None:
        while self._arrays:
            elements, length = self._arrays[-1]
            elements.append(value)
            if len(elements) < length:
                return
            value = self._arrays.pop()[0]
        replies.append(value)


def _value_of_line(kind: int, line: bytes) -> Any:
    if kind == _INTEGER:
        return int(line)
    if kind == _STATUS:
        return line
    if kind == _ERROR:
        return error_of(line.decode(errors="replace"))
    if kind in (_ARRAY, _BYTES):
        return [] if line == b"0" else None
    raise ValueError("the reply is not in the Redis protocol")

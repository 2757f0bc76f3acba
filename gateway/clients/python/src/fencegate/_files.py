"""The text files that a URL names."""

import re
from pathlib import Path


class TextFile:
    """A regular file is read each time, so that it can be rotated. A pipe can be read only once."""

    def __init__(self, path: str, length_max: int) -> None:
        self.path = Path(path).absolute()
        self.is_regular = self.path.is_file()
        self._length_max = length_max
        self._piped = "" if self.is_regular else self._load()

    def read(self) -> str:
        """Returns the text with line feeds, and with U+FFFD for what cannot be decoded."""
        if not self.is_regular:
            return self._piped
        if not self.path.is_file():
            raise ValueError(f"It is missing, or not a regular file: file={self.path}")
        return self._load()

    def _load(self) -> str:
        with self.path.open("rb") as file:
            data = file.read(self._length_max + 1)
        if len(data) > self._length_max:
            raise ValueError(f"The file is too long: file={self.path} bytesMax={self._length_max}")
        return self._decode(data)

    def _decode(self, data: bytes) -> str:
        if b"\0" in data:
            raise ValueError(f"The file is not text in UTF-8: file={self.path}. If it is in UTF-16, save it as UTF-8.")
        return "\n".join(line.removeprefix("\ufeff") for line in re.split("\r\n?|\n", data.decode(errors="replace")))

"""A login, which follows its file through the rotation of the secret."""

import logging
import re
from time import monotonic

from ._files import TextFile
from ._native import log

_GRACE = 60  # For so many seconds, refusals count as an outage.
_FILE_LENGTH_MAX = 4096
_UNUSABLE = re.compile("[\x00-\x1f\x7f-\x9f\ufffd]")


class Login:
    """If the file is ahead of the servers, logins alternate between its secret and the one that worked before.

    Threads share it without a lock, which a fork could leave held. A race costs one more attempt.
    """

    def __init__(self, name: str, secret: str, file: TextFile | None = None) -> None:
        self.name = name
        self._file = file
        self._secret = secret
        self._accepted: tuple[str, ...] = ()  # The last two, newest first.
        self._refused: str | None = None
        self._refused_since: float | None = None
        self._has_warned = False

    @classmethod
    def read(cls, path: str) -> "Login":
        file = TextFile(path, _FILE_LENGTH_MAX)
        return cls(*_parse(file), file if file.is_regular else None)

    def next_secret(self) -> str:
        """Reads the file, and returns the secret for a login that starts now. An unusable file changes nothing."""
        if self._file:
            self._reload(self._file)
        return next((secret for secret in (self._secret, *self._accepted) if secret != self._refused), self._secret)

    def on_accepted(self, secret: str) -> None:
        self._accepted = (secret, *(other for other in self._accepted if other != secret))[:2]
        self._refused_since = None

    def on_refused(self, secret: str) -> bool:
        """Returns whether that may be due to a rotation, so that the command should be repeated."""
        self._refused = secret
        self._refused_since = since = self._refused_since or monotonic()
        return bool(self._file and self._accepted) and monotonic() - since < _GRACE

    def _reload(self, file: TextFile) -> None:
        try:
            name, secret = _parse(file)
            if name != self.name:
                raise ValueError(f"A running client cannot change its principal: file={file.path} name={self.name}")
            self._secret, self._has_warned = secret, False
        except (OSError, ValueError) as unusable:
            if not self._has_warned:
                self._has_warned = True
                log(logging.WARNING, "The login file is unusable, so its last secret is kept. %s", unusable)


def _parse(file: TextFile) -> tuple[str, str]:
    lines = [line.strip() for line in file.read().split("\n")]
    lines = [line for line in lines if line and not line.startswith("#")]
    if lines and lines[0].startswith("fencegate-secret "):
        raise ValueError(
            f"This is a cluster's secret file, which only servers and operators may have: file={file.path}."
            " Give a client the file from fencegate credentials FILE add NAME --client LOGIN."
        )
    if len(lines) != 1 or ":" not in lines[0] or _UNUSABLE.search(lines[0]):
        raise ValueError(f"A credentials file must be UTF-8, with one line of the form name:secret: file={file.path}")
    name, _, secret = lines[0].partition(":")
    return name, secret

"""TLS in memory buffers, because gevent replaces the standard library's TLS sockets."""

import logging
import os
import re
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ._files import TextFile
from ._native import log

_PEM_LENGTH_MAX = 4 << 20
_RECORD_LENGTH = 16 * 1024
_DER_STARTS = (b"\x30\x81", b"\x30\x82")
_COMMENT = re.compile(r"^[ \t]*#.*", re.MULTILINE)
_BLOCK = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----((?:(?!-----).)*)-----END \1-----", re.DOTALL)


class _PemFile(TextFile):
    """It may also be one certificate in DER."""

    def _decode(self, data: bytes) -> str:
        return ssl.DER_cert_to_PEM_cert(data) if data.startswith(_DER_STARTS) else super()._decode(data)


class TlsSession:
    def __init__(self, context: ssl.SSLContext, host: str) -> None:
        self.is_closed = False
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._host = host.removesuffix(".").lower()
        server_name = self._host if context.check_hostname else None
        self._engine = context.wrap_bio(self._incoming, self._outgoing, server_hostname=server_name)
        self._is_established = False
        self._unsent = b""

    def encrypt(self, data: bytes) -> bytes:
        """Returns what to send. Data is held back until the peer's certificate is verified."""
        self._unsent += data
        with suppress(ssl.SSLWantReadError):
            self._shake_hands()
            rest = memoryview(self._unsent)
            try:
                while rest:
                    rest = rest[self._engine.write(rest) :]
            finally:
                self._unsent = bytes(rest)
        return self._outgoing.read()

    def decrypt(self, data: bytes) -> bytes:
        self._incoming.write(data)
        parts = []
        with suppress(ssl.SSLWantReadError):
            self._shake_hands()
            while part := self._engine.read(_RECORD_LENGTH):
                parts.append(part)
            self.is_closed = True
        return b"".join(parts)

    def _shake_hands(self) -> None:
        if not self._is_established:
            self._engine.do_handshake()
            if self._engine.server_hostname is None:
                self._verify_name()
            self._is_established = True

    def _verify_name(self) -> None:
        certificate: Any = self._engine.getpeercert()
        names = [name.lower() for kind, name in certificate.get("subjectAltName", ()) if kind == "DNS"]
        if self._host not in names:
            raise ssl.SSLCertVerificationError(f"the certificate is not valid for {self._host}")


class Tls:
    """Follows the files `ca`, `cert` and `key` through their renewals. Threads share it without a lock."""

    def __init__(self, paths: dict[str, str]) -> None:
        if "key" in paths and "cert" not in paths:
            raise ValueError("The URL parameter key needs cert")
        by_path = {path: _PemFile(path, _PEM_LENGTH_MAX) for path in dict.fromkeys(paths.values())}
        self._files = {parameter: by_path[path] for parameter, path in paths.items()}
        if "cert" in paths:
            self._files.setdefault("key", self._files["cert"])
        texts = self._read()
        self._current = (texts, self._create_context(texts))
        self._has_warned = False

    def start_session(self, host: str) -> TlsSession:
        try:
            if (texts := self._read()) != self._current[0]:
                self._current = (texts, self._create_context(texts))
            self._has_warned = False
        except (OSError, ValueError) as unusable:
            if not self._has_warned:
                self._has_warned = True
                log(logging.WARNING, "A TLS file is unusable, so the earlier ones are kept. %s", unusable)
        texts, context = self._current
        if "_" in host:  # Java refuses such a name in a handshake, so the session verifies it without sending it.
            context = self._create_context(texts)
            context.check_hostname = False
        return TlsSession(context, host)

    def _read(self) -> dict[str, str]:
        return {parameter: file.read() for parameter, file in self._files.items()}

    def _create_context(self, texts: dict[str, str]) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if "ca" in texts:
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
            with self._blaming("ca"), _as_file(_blocks(texts["ca"], "CERTIFICATE")) as path:
                context.load_verify_locations(path)
        else:
            context.load_default_certs()
        if "cert" in texts:
            with self._blaming("cert", "key"):
                pem = _blocks(texts["cert"], "CERTIFICATE") + _blocks(texts["key"], "PRIVATE KEY")
                with _as_file(pem) as path:
                    context.load_cert_chain(path, password="")
        return context

    @contextmanager
    def _blaming(self, *parameters: str) -> Iterator[None]:
        try:
            yield
        except (ssl.SSLError, ValueError) as cause:
            files = " ".join(f"{parameter}={self._files[parameter].path}" for parameter in parameters)
            raise ValueError(f"A TLS file is unusable: {files} cause={cause}") from None


def _blocks(text: str, kind: str) -> str:
    """Returns the blocks of one kind in strict PEM. OpenSSL would skip one that is indented or joined to another."""
    text = _COMMENT.sub("", text)
    blocks = _BLOCK.findall(text.replace("\\r", "").replace("\\n", "\n"))
    if not len(blocks) == text.count("-----BEGIN ") == text.count("-----END "):
        raise ValueError("a PEM block lacks its BEGIN or END line")
    lines = []
    for label, body in blocks:
        if label.endswith(kind):
            if "ENCRYPTED" in label or "Proc-Type:" in body:
                raise ValueError("the key is encrypted")
            rows = re.findall(".{1,64}", "".join(body.split()))
            lines += [f"-----BEGIN {label}-----", *rows, f"-----END {label}-----"]
    if not lines:
        raise ValueError(f"there is no {kind.lower()} in PEM format")
    return "\n".join(lines) + "\n"


@contextmanager
def _as_file(text: str) -> Iterator[str]:
    """Python loads a key only from a path. On Linux it stays in memory, and needs no writable directory."""
    if hasattr(os, "memfd_create") and Path("/proc/self/fd").is_dir():
        with open(os.memfd_create("fencegate"), "wb", buffering=0) as file:
            file.write(text.encode())
            yield f"/proc/self/fd/{file.fileno()}"
    else:
        with tempfile.TemporaryDirectory() as directory:
            path = Path(directory, "tls.pem")
            path.write_bytes(text.encode())
            yield str(path)

"""Where a gateway is, and how requests to it are signed."""

import contextlib
import hmac
import importlib
import secrets
import socket
import struct
import sys
import time
from collections.abc import Callable
from ssl import SSLContext
from typing import Any
from urllib.parse import urlsplit

HTTP_PATH = "/api/v2"
# The gateway answers within ten seconds, if only with `timed_out`.
ANSWER_TIMEOUT_S = 15


def discard_unsent_on_close(connection: socket.socket) -> None:
    """Without this, the system keeps sending after a close, and an abandoned order arrives when the line returns."""
    no_linger = struct.pack("HH" if sys.platform == "win32" else "ii", 1, 0)
    with contextlib.suppress(OSError):  # It is closed already.
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, no_linger)


class Gateway:
    """A gateway's address and an optional key. Signatures keep the secret off the wire and outlive a restart."""

    def __init__(self, url: str, client_id: str | None, client_secret: str | None, ssl: SSLContext | None) -> None:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"the URL must be like https://HOST:PORT, not {url!r}")
        if (client_id is None) != (client_secret is None):
            raise ValueError("give both client_id and client_secret, or neither")
        self.url = url
        self.host, self.port = parts.hostname, parts.port
        self.is_secure = parts.scheme == "https"
        self.websocket_url = f"{'wss' if self.is_secure else 'ws'}://{parts.netloc}/ws/api/v2"
        self.ssl = ssl
        self.client_id = client_id
        self._signer = _signer((client_secret or "").encode())

    def authorization(self, body: str) -> str:
        """The `Authorization` header of a POST."""
        timestamp_ms, nonce, signature = self._sign(f"POST\n{HTTP_PATH}\n{body}\n")
        return f"deri-hmac-sha256 id={self.client_id},ts={timestamp_ms},nonce={nonce},sig={signature}"

    def login(self) -> dict[str, Any]:
        """The parameters of `public/auth`."""
        timestamp_ms, nonce, signature = self._sign("")
        return {
            "grant_type": "client_signature",
            "client_id": self.client_id,
            "timestamp": timestamp_ms,
            "nonce": nonce,
            "data": "",
            "signature": signature,
        }

    def _sign(self, data: str) -> tuple[int, str, str]:
        timestamp_ms, nonce = time.time_ns() // 1_000_000, secrets.token_hex(8)
        signed = f"{timestamp_ms}\n{nonce}\n{data}".encode()
        return timestamp_ms, nonce, self._signer(signed).hex()


def _signer(secret: bytes) -> Callable[[bytes], bytes]:
    """Signs with an HMAC secret, or with the Ed25519 key of a PEM file's text."""
    if b"BEGIN PRIVATE KEY" not in secret:
        return lambda text: hmac.digest(secret, text, "sha256")
    try:
        serialization = importlib.import_module("cryptography.hazmat.primitives.serialization")
    except ImportError as error:
        raise ImportError("an Ed25519 key needs: pip install 'calx-exchange[ed25519]'") from error
    sign: Callable[[bytes], bytes] = serialization.load_pem_private_key(secret, None).sign
    return sign

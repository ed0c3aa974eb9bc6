"""The requests that carry an SSH connection through the venue."""

import contextlib
import http.client
import os
import queue
import threading
import time
import urllib.request
from collections.abc import Iterator
from ssl import SSLContext
from urllib.parse import urlsplit

_READ_BYTES = 64 << 10
_MAX_WRITE_BYTES = 1 << 20
_MAX_TRIES = 60
_RETRY_S = 0.5
_TIMEOUT_S = 300


class TunnelLink:
    """One thread's connection. It stays open, since a handshake for each keystroke would triple its delay."""

    def __init__(self, url: str, ticket: str, ssl: SSLContext | None) -> None:
        venue = urlsplit(url)
        proxy = None if urllib.request.proxy_bypass(venue.netloc) else urllib.request.getproxies().get(venue.scheme)
        peer = urlsplit(proxy if "//" in proxy else f"//{proxy}") if proxy else venue
        self._connection = (
            http.client.HTTPSConnection(peer.hostname or "", peer.port, timeout=_TIMEOUT_S, context=ssl)
            if venue.scheme == "https"
            else http.client.HTTPConnection(peer.hostname or "", peer.port, timeout=_TIMEOUT_S)
        )
        if proxy:
            self._connection.set_tunnel(venue.netloc)
        self._path = f"{venue.path}/data/grid/tunnel/"
        self._headers = {"Calx-Ticket": ticket, "Content-Type": "application/octet-stream"}

    def exchange(self, place: int | str, body: bytes | None) -> tuple[int, bytes]:
        """Reads at an offset, or writes a body there, and returns the status and body of the answer."""
        answer = (503, b"")
        for tries in range(_MAX_TRIES):
            try:
                self._connection.request("GET" if body is None else "PUT", f"{self._path}{place}", body, self._headers)
                reply = self._connection.getresponse()
                answer = (reply.status, reply.read())
                if reply.status < 502:
                    break
            except (OSError, http.client.HTTPException) as error:
                self._connection.close()
                answer = (503, str(error).encode())
            # The first failure is usually an idle connection that the other side has closed.
            time.sleep(_RETRY_S if tries else 0)
        return answer


def read_ahead(descriptor: int) -> Iterator[bytes]:
    """Yields all that has come while the last block was being sent: each block costs a round trip."""
    reads: queue.Queue[bytes] = queue.Queue(_MAX_WRITE_BYTES // _READ_BYTES)

    def read() -> None:
        with contextlib.suppress(OSError):
            while part := os.read(descriptor, _READ_BYTES):
                reads.put(part)
        reads.put(b"")

    threading.Thread(target=read, daemon=True).start()
    while True:
        parts = [reads.get()]
        while parts[-1] and len(parts) < reads.maxsize and not reads.empty():
            parts.append(reads.get())
        if block := b"".join(parts):
            yield block
        if not parts[-1]:
            return

"""Byte streams through the venue's relay, which carries SSH and forwarded ports."""

import contextlib
import socket
import ssl as tls
import struct
import threading
from collections.abc import Callable
from urllib.parse import urlsplit

from calx.errors import CalxError

BLOCK_BYTES = 128 << 10

_CONNECT_TIMEOUT_S = 5
_ANSWER_TIMEOUT_S = 30
_MAX_LINE_BYTES = 8 << 10
_MAX_REASON_BYTES = 1000
_NUMBER = struct.Struct(">i")
_CUT = "the connection through the venue was cut"


class RelayRefusedError(CalxError):
    """The relay has answered with a reason. `is_by_agent` says that the agent could not connect to the job."""

    def __init__(self, reason: str, is_by_agent: bool) -> None:
        super().__init__(reason)
        self.is_by_agent = is_by_agent


class RelayStream:
    """Each frame starts with a number: n > 0 bytes follow, 0 is a keep-alive, and n < 0 ends with a reason of ~n bytes.

    One thread may send while another receives.
    """

    def __init__(self, connection: socket.socket, host: str, path: str, ticket: str) -> None:
        self._socket = connection
        self._reader = connection.makefile("rb")
        head = f"GET {path}/relay/stream HTTP/1.1\r\nHost: {host}\r\nConnection: Upgrade\r\nUpgrade: calx-relay\r\n"
        try:
            connection.sendall(f"{head}Calx-Ticket: {ticket}\r\n\r\n".encode())
            self._read_answer()
        except BaseException:
            self.close()
            raise
        connection.settimeout(None)

    def _read_answer(self) -> None:
        status = self._reader.readline(_MAX_LINE_BYTES)
        while line := self._reader.readline(_MAX_LINE_BYTES).decode("latin-1").strip():
            name, _, value = line.partition(":")
            if name.lower() == "calx-relay-error":
                raise RelayRefusedError(value.strip(), status.startswith(b"HTTP/1.1 502"))
        if not status.startswith(b"HTTP/1.1 101"):
            raise ConnectionError("no relay answers at the venue's address")

    def send(self, read: Callable[[int], bytes]) -> None:
        """Sends what `read` returns until that is empty, and then the end."""
        with contextlib.suppress(OSError):
            while block := read(BLOCK_BYTES):
                self._socket.sendall(_NUMBER.pack(len(block)) + block)
        with contextlib.suppress(OSError):
            self._socket.sendall(_NUMBER.pack(~0))

    def receive(self, write: Callable[[bytes], object]) -> str:
        """Passes on what arrives, and returns why it has ended: an empty text for an ordinary end."""
        while len(header := self._read(_NUMBER.size)) == _NUMBER.size:
            (left,) = _NUMBER.unpack(header)
            if left < 0:
                return self._read(min(~left, _MAX_REASON_BYTES)).decode(errors="replace").strip()
            while left and (block := self._read(min(left, BLOCK_BYTES))):
                write(block)
                left -= len(block)
        return _CUT

    def _read(self, count: int) -> bytes:
        try:
            return self._reader.read(count)
        except OSError:
            return b""

    def close(self) -> None:
        """Closes the connection."""
        with contextlib.suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)
        self._reader.close()
        self._socket.close()


def open_stream(url: str, ticket: str, relay_port: int, ssl: tls.SSLContext | None = None) -> RelayStream:
    """Connects at the venue's address, where a proxy passes on `/relay/`, or else at the relay's port of that host.

    The second is never tried for an HTTPS venue. Raises `RelayRefusedError`, or `OSError` if no relay answers.
    """
    venue = urlsplit(url.rstrip("/"))
    is_secure = venue.scheme == "https"

    def connect(port: int, path: str) -> RelayStream:
        connection = socket.create_connection((venue.hostname, port), _CONNECT_TIMEOUT_S)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.settimeout(_ANSWER_TIMEOUT_S)
        if is_secure:
            connection = (ssl or tls.create_default_context()).wrap_socket(connection, server_hostname=venue.hostname)
        return RelayStream(connection, venue.netloc, path, ticket)

    try:
        return connect(venue.port or (443 if is_secure else 80), venue.path)
    except OSError:
        if is_secure:
            raise
        return connect(relay_port, "")


def bridge(local: socket.socket, stream: RelayStream) -> None:
    """Copies until both directions have ended or the stream is cut, and closes both."""
    sender = threading.Thread(target=stream.send, args=(local.recv,), daemon=True)
    sender.start()
    with contextlib.suppress(OSError):
        if not stream.receive(local.sendall):
            local.shutdown(socket.SHUT_WR)
            sender.join()
    with contextlib.suppress(OSError):
        local.shutdown(socket.SHUT_RDWR)
    local.close()
    stream.close()

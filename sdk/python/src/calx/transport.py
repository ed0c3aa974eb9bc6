"""Signed JSON-RPC requests over HTTP."""

import http.client
import selectors
from collections.abc import Callable
from typing import Any

from calx.errors import Unreachable
from calx.gateway import ANSWER_TIMEOUT_S, HTTP_PATH, Gateway, discard_unsent_on_close
from calx.request import Request, decode


class Transport:
    """One keep-alive connection to a gateway. It is not thread-safe."""

    def __init__(self, gateway: Gateway, timeout_s: float) -> None:
        self._gateway = gateway
        timeout = min(timeout_s, ANSWER_TIMEOUT_S)
        self._connection = (
            http.client.HTTPSConnection(gateway.host, gateway.port, timeout=timeout, context=gateway.ssl)
            if gateway.is_secure
            else http.client.HTTPConnection(gateway.host, gateway.port, timeout=timeout)
        )

    def send(self, request: Request[Any], before_sending: Callable[[], None] = lambda: None) -> Any:
        """One attempt. Raises `Unreachable` if nothing was sent, and an `OSError` if the answer was lost."""
        body = request.encode(1)
        self._connect()
        before_sending()
        headers = {"Content-Type": "application/json"}
        if self._gateway.client_id is not None:
            headers["Authorization"] = self._gateway.authorization(body)
        try:
            self._connection.request("POST", HTTP_PATH, body.encode(), headers)
            response = self._connection.getresponse()
            text = response.read()
        except http.client.HTTPException as error:
            self.close()
            raise ConnectionError(repr(error)) from error
        except BaseException:  # Also after Ctrl-C: the next request must not read this one's answer.
            if self._connection.sock:
                discard_unsent_on_close(self._connection.sock)
            self.close()
            raise
        try:
            answer = decode(text)
        except ValueError:
            answer = None
        if not isinstance(answer, dict) or not ("result" in answer or isinstance(answer.get("error"), dict)):
            raise ConnectionError(f"HTTP {response.status} without a JSON-RPC answer")
        return request.result(answer)

    def _connect(self) -> None:
        socket = self._connection.sock
        if socket is not None:
            # An idle connection is readable only if the gateway has closed it. `select` fails from descriptor 1024 on.
            with selectors.DefaultSelector() as selector:
                selector.register(socket, selectors.EVENT_READ)
                if not selector.select(0):
                    return
        self.close()
        try:
            self._connection.connect()
        except OSError as error:
            self.close()
            raise Unreachable(f"cannot reach {self._gateway.url}: {error}") from error

    def close(self) -> None:
        """Closes the connection; the next call opens a new one."""
        self._connection.close()

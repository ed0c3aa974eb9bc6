"""Signed JSON-RPC requests over HTTP, with retries that never execute a request twice."""

import hashlib
import hmac
import http.client
import json
import secrets
import time
from decimal import Decimal
from typing import Any
from urllib.parse import urlsplit

from calx.errors import ApiError, OutcomeUnknown

_PATH = "/api/v2"
_FIRST_BACKOFF_S = 0.05
_MAX_BACKOFF_S = 2.0
# The venue has not executed the request, so any request may be sent again.
_NOT_EXECUTED = frozenset({"too_many_requests", "matching_engine_queue_full", "retry"})
_UNANSWERED = frozenset({"timed_out", "internal_server_error"})


def _is_idempotent(method: str, params: dict[str, Any]) -> bool:
    return method.startswith(("public/", "private/get_", "private/calx.get_")) or "client_order_id" in params


def _encode(value: object) -> str:
    if isinstance(value, Decimal):
        return format(value, "f")
    raise TypeError(f"a parameter cannot be a {type(value).__name__}")


class Transport:
    """One keep-alive connection to a gateway. It is not thread-safe."""

    def __init__(self, url: str, client_id: str | None, client_secret: str | None, timeout_s: float) -> None:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"the URL must be like https://HOST:PORT, not {url!r}")
        if (client_id is None) != (client_secret is None):
            raise ValueError("give both client_id and client_secret, or neither")
        kind = http.client.HTTPSConnection if parts.scheme == "https" else http.client.HTTPConnection
        self._connection = kind(parts.hostname, parts.port, timeout=timeout_s)
        self._client_id = client_id
        self._secret = client_secret
        self._timeout_s = timeout_s

    def call(self, method: str, params: dict[str, Any]) -> Any:
        """Returns the result. Retries with backoff until the timeout, where that is safe."""
        deadline = time.monotonic() + self._timeout_s
        backoff_s = _FIRST_BACKOFF_S
        is_idempotent = _is_idempotent(method, params)
        if not is_idempotent:
            # The gateway may have closed an idle connection, and this request cannot be repeated.
            self.close()
        lost: object = None
        while True:
            rejection = None
            try:
                return self._post(method, params)
            except ApiError as error:
                if error.name in _UNANSWERED:
                    lost = error
                elif error.name in _NOT_EXECUTED:
                    rejection = error
                else:
                    raise
            except (OSError, http.client.HTTPException) as error:
                self.close()
                lost = error
            if (lost and not is_idempotent) or time.monotonic() + backoff_s > deadline:
                raise rejection if rejection and not lost else OutcomeUnknown(method, params, lost)
            time.sleep(backoff_s)
            backoff_s = min(2 * backoff_s, _MAX_BACKOFF_S)

    def _post(self, method: str, params: dict[str, Any]) -> Any:
        body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}, default=_encode)
        headers = {"Content-Type": "application/json"}
        if self._secret is not None:
            headers["Authorization"] = self._authorization(self._secret, body)
        self._connection.request("POST", _PATH, body.encode(), headers)
        response = self._connection.getresponse()
        try:
            answer = json.loads(response.read(), parse_float=Decimal)
        except ValueError:
            answer = None
        if not isinstance(answer, dict) or not answer.keys() & {"result", "error"}:
            raise http.client.HTTPException(f"HTTP {response.status} without a JSON-RPC answer")
        if "error" in answer:
            error = answer["error"]
            raise ApiError(error["code"], error["message"], error.get("data"))
        return answer["result"]

    def _authorization(self, secret: str, body: str) -> str:
        """A signature keeps the secret off the wire, and needs no token that a gateway's restart would end."""
        timestamp_ms, nonce = time.time_ns() // 1_000_000, secrets.token_hex(8)
        signed = f"{timestamp_ms}\n{nonce}\nPOST\n{_PATH}\n{body}\n"
        signature = hmac.new(secret.encode(), signed.encode(), hashlib.sha256).hexdigest()
        return f"deri-hmac-sha256 id={self._client_id},ts={timestamp_ms},nonce={nonce},sig={signature}"

    def close(self) -> None:
        """Closes the connection; the next call opens a new one."""
        self._connection.close()

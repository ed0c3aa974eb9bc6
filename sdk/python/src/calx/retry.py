"""When a failed request is sent again."""

import math
import random
import time
from collections.abc import Iterator
from ssl import SSLCertVerificationError
from typing import Any

from calx.errors import ApiError, CalxError, OutcomeUnknown, Unreachable
from calx.request import Request

_NOT_EXECUTED = frozenset(
    {"too_many_requests", "matching_engine_queue_full", "retry", "system_maintenance", "service_unavailable"}
)
_UNANSWERED = frozenset({"timed_out", "internal_server_error"})
# The venue recognises a repeated order for 15 minutes, of which five are left for its way there.
_MAX_RESEND_AGE_S = 600


def backoff_s() -> Iterator[float]:
    """Delays that double from 50 ms to 2 s, each cut by up to half so that clients do not return together."""
    ceiling_s = 0.05
    while True:
        yield random.uniform(ceiling_s / 2, ceiling_s)
        ceiling_s = min(2 * ceiling_s, 2.0)


def is_transient(error: BaseException) -> bool:
    """Whether the same request can succeed later."""
    if isinstance(error, ApiError):
        # The venue's rejection for a deadline has the name `timed_out` too.
        is_late = isinstance(error.data, dict) and error.data.get("reason") == "DEADLINE_PASSED"
        return error.name in _NOT_EXECUTED or (error.name in _UNANSWERED and not is_late)
    return not isinstance(error.__cause__, SSLCertVerificationError)


def was_not_executed(error: BaseException) -> bool:
    """Whether a transient error proves that the request had no effect."""
    return isinstance(error, Unreachable) or (isinstance(error, ApiError) and error.name in _NOT_EXECUTED)


class Retry:
    """The attempts of one request. None of them can execute it a second time."""

    def __init__(self, request: Request[Any], timeout_s: float, order_timeout_s: float | None = None) -> None:
        self._request = request
        self._deadline = time.monotonic() + timeout_s
        self._order_timeout_s = order_timeout_s if request.is_order and order_timeout_s is not None else math.inf
        self._stale_s = time.monotonic() + self._order_timeout_s
        # By the wall clock, which also runs while the machine is suspended.
        self._resend_until_s = time.time() + _MAX_RESEND_AGE_S if request.is_order else math.inf
        self._delays = backoff_s()
        self._lost: Exception | None = None

    def require_fresh(self) -> None:
        """Raises `Unreachable` for an order whose time ran out while it waited for a connection."""
        if time.monotonic() > self._stale_s or (self._lost and not self._may_resend()):
            raise Unreachable("there was no connection in time for the order")

    def delay_s(self, error: CalxError | OSError) -> float:
        """How long to wait before the next attempt. Raises if there is to be none."""
        if not is_transient(error):
            # The rejection of a repeat, such as for a key revoked meanwhile, says nothing of the first attempt.
            if self._lost and not self._request.is_query:
                raise OutcomeUnknown(self._request.method, self._request.params, error) from error
            raise error
        if not was_not_executed(error):
            self._lost = error
        delay_s = next(self._delays)
        next_s = time.monotonic() + delay_s
        if isinstance(error, ApiError) and error.name == "too_many_requests":
            # The venue is there, and the order only waits for the caller's own earlier requests.
            self._stale_s = next_s + self._order_timeout_s
        if (self._lost and not self._may_resend()) or next_s > min(self._deadline, self._stale_s):
            raise OutcomeUnknown(self._request.method, self._request.params, self._lost) if self._lost else error
        return delay_s

    def _may_resend(self) -> bool:
        return self._request.is_idempotent and time.time() < self._resend_until_s

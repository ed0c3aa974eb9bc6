"""What a call can raise."""

from typing import Any


class CalxError(Exception):
    """Base class of all errors of this package."""


class ApiError(CalxError):
    """The venue rejected a request. `name` is the error's name, such as `price_wrong_tick`; `data` has the details."""

    def __init__(self, code: int, name: str, data: Any) -> None:
        super().__init__(f"{name} ({code}): {data}" if data else f"{name} ({code})")
        self.code = code
        self.name = name
        self.data = data


class OutcomeUnknown(CalxError):
    """No answer came, so the request may or may not have been executed.

    To find out about an order, send `params` again within 15 minutes: they include its `client_order_id`.
    """

    def __init__(self, method: str, params: dict[str, Any], cause: object) -> None:
        super().__init__(f"{method} got no answer: {cause}")
        self.method = method
        self.params = params


class Unreachable(CalxError):
    """No connection to the gateway could be made, so the request was not executed."""

"""The calls that make up a rental."""

import itertools
import secrets
import time
from collections.abc import Callable, Generator
from decimal import Decimal
from typing import TYPE_CHECKING, Any, TypeVar

from calx.api import exchange, grid
from calx.errors import ApiError
from calx.request import Request
from calx.retry import backoff_s

if TYPE_CHECKING:
    from calx.client import Client

T = TypeVar("T")

_METHOD_NOT_FOUND = -32601
_MAX_POLLS = 20
_OLDER_VENUES_REJECTION = "has not allowed this service"
MAX_ALLOWANCE_ROUNDS = 64


def rental(demand: dict[str, Any]) -> Generator[Request[Any] | float, Any, grid.LeaseView]:
    """Yields a request to get its result, or seconds to wait, so that both clients can run it."""
    quote = yield from _quoting(demand)
    pauses_s = itertools.islice(backoff_s(), MAX_ALLOWANCE_ROUNDS)
    while True:
        yield from _allowing(quote["total"])
        request_id = secrets.token_hex(8)
        lease = yield Request("private/grid.rent", demand | {"max_price": quote["price"], "request_id": request_id})
        for delay_s in itertools.islice(backoff_s(), _MAX_POLLS):
            if lease["state"] != "pending":
                break
            yield delay_s
            lease = yield grid.get_lease(lease_id=lease["lease_id"])
        pause_s = next(pauses_s, None)
        if pause_s is None or not (yield from checking_lease(lease)):
            return lease
        yield pause_s


def _quoting(demand: dict[str, Any]) -> Generator[Request[Any], Any, grid.Quote]:
    try:
        quote: grid.Quote = yield Request("private/grid.get_own_quote", demand)
    except ApiError as error:
        if not is_unknown_method(error):
            raise
        quote = yield Request("public/grid.get_quote", demand)
    return quote


def own_quote(client: "Client", demand: dict[str, Any]) -> grid.Quote:
    """Returns the best match among the providers that serve the account."""
    return perform(_quoting(demand), client.send)


def _allowing(needed: Decimal) -> Generator[Request[Any], Any, None]:
    info = yield grid.get_info()
    agent = {"agent_id": info["agent_id"], "currency": info["currency"]}
    amount = needed
    try:
        amount += (yield grid.get_renewal_allowance())["amount"]
    except ApiError as error:
        if not is_unknown_method(error):
            raise
    holds = yield exchange.get_holds()
    if not any(agent.items() <= hold.items() and hold["allowance"] >= amount for hold in holds):
        yield exchange.set_allowance(amount=amount, **agent)


def allow(client: "Client", needed: Decimal) -> None:
    """Raises the compute market's allowance to this amount beyond what renewals need, unless it is that high."""
    perform(_allowing(needed), client.send)


def perform(steps: Generator[Any, Any, T], send: Callable[[Request[Any]], Any]) -> T:
    """Runs steps such as those of `rental` on this thread. A rejection is raised in the steps."""
    try:
        step = next(steps)
        while True:
            try:
                result = None
                if isinstance(step, Request):
                    result = send(step)
                else:
                    time.sleep(step)
            except ApiError as error:
                step = steps.throw(error)
            else:
                step = steps.send(result)
    except StopIteration as end:
        value: T = end.value
        return value


def is_unknown_method(error: ApiError) -> bool:
    """Whether the venue has no such method, as one of an earlier release."""
    return error.code == _METHOD_NOT_FOUND


def checking_allowance(message: str, **subject: Any) -> Generator[Request[Any], Any, bool]:
    """Asks whether another request used up the allowance first, so that this one is worth repeating."""
    try:
        rejection = yield grid.get_hold_rejection(**subject)
    except ApiError as error:
        if not is_unknown_method(error):
            raise
        return _OLDER_VENUES_REJECTION in message
    return bool(rejection.get("reason") == "ALLOWANCE_EXCEEDED")


def checking_lease(lease: grid.LeaseView) -> Generator[Request[Any], Any, bool]:
    """Asks whether a lease was rejected for lack of allowance."""
    if lease["state"] != "rejected":
        return False
    return (yield from checking_allowance(lease["notes"][-1]["text"], lease_id=lease["lease_id"]))


def lacks_allowance(lease: grid.LeaseView) -> bool:
    """Whether a lease's last note names the allowance. Prefer `checking_lease`, which asks the venue for a code."""
    return lease["state"] == "rejected" and _OLDER_VENUES_REJECTION in lease["notes"][-1]["text"]

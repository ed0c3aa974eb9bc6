"""The methods that most programs need. Results are the API's JSON objects, with decimals for its fractions."""

import secrets
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from calx.transport import Transport

Row = dict[str, Any]
Price = Decimal | str | int | float


class Client:
    """A client of one gateway, for one thread. Without a key it can call the public methods.

    Every method raises `ApiError` if the venue rejects the request, and `OutcomeUnknown` if no answer comes within
    `timeout_s`.
    """

    def __init__(
        self, url: str, client_id: str | None = None, client_secret: str | None = None, *, timeout_s: float = 30
    ) -> None:
        self._transport = Transport(url, client_id, client_secret, timeout_s)

    def call(self, method: str, **params: Any) -> Any:
        """Calls any method, such as `public/get_index_price`. Parameters that are None are left out."""
        return self._transport.call(method, {name: value for name, value in params.items() if value is not None})

    def instruments(self, currency: str = "any", kind: str = "any") -> list[Row]:
        """Live instruments of a product (`H100`) or a settlement currency (`USD`)."""
        return list(self.call("public/get_instruments", currency=currency, kind=kind))

    def ticker(self, name: str) -> Row:
        """Best prices, mark, index and price band of an instrument."""
        return dict(self.call("public/ticker", instrument_name=name))

    def order_book(self, name: str, depth: int | None = None) -> Row:
        """Bids and asks as `[price, lots]`, best first."""
        return dict(self.call("public/get_order_book", instrument_name=name, depth=depth))

    def buy(self, name: str, amount: int, price: Price | None = None, **terms: Any) -> Row:
        """Buys `amount` lots, at the market if there is no price. Returns `order` and its `trades`.

        `terms` are further parameters of `private/buy`, such as `post_only=True`.
        """
        return self._order("private/buy", name, amount, price, terms)

    def sell(self, name: str, amount: int, price: Price | None = None, **terms: Any) -> Row:
        """Like `buy`."""
        return self._order("private/sell", name, amount, price, terms)

    def _order(self, method: str, name: str, amount: int, price: Price | None, terms: Row) -> Row:
        defaults = {"type": "market" if price is None else "limit", "client_order_id": secrets.token_hex(8)}
        return dict(self.call(method, instrument_name=name, amount=amount, price=price, **(defaults | terms)))

    def edit(self, order_id: str, amount: int, price: Price) -> Row:
        """Amends an order. `amount` includes what is already filled."""
        return dict(self.call("private/edit", order_id=order_id, amount=amount, price=price))

    def cancel(self, order_id: str) -> Row:
        """Cancels an order and returns it."""
        return dict(self.call("private/cancel", order_id=order_id))

    def cancel_all(self, name: str | None = None) -> int:
        """Cancels all orders, or those in one instrument. Returns their number."""
        return int(self.call("private/cancel_all", instrument_name=name))

    def open_orders(self, currency: str = "any") -> list[Row]:
        """Open orders, oldest first."""
        return list(self.call("private/get_open_orders", currency=currency))

    def positions(self, currency: str = "any") -> list[Row]:
        """Open positions; `size` is in lots, and negative if short."""
        return list(self.call("private/get_positions", currency=currency))

    def account(self, currency: str = "USD") -> Row:
        """Balance, equity and margin in a settlement currency."""
        return dict(self.call("private/get_account_summary", currency=currency))

    def margin(self, name: str, amount: int, price: Price) -> Row:
        """The margin that an order would add, as `buy` and `sell`."""
        return dict(self.call("private/get_margins", instrument_name=name, amount=amount, price=price))

    def transactions(self, currency: str = "any", page_size: int = 1000) -> Iterator[Row]:
        """All changes of cash and positions that the gateway keeps, newest first, fetched page by page."""
        continuation = None
        while True:
            page = self.call(
                "private/get_transaction_log", currency=currency, count=page_size, continuation=continuation
            )
            yield from page["logs"]
            continuation = page["continuation"]
            if continuation is None:
                return

    def close(self) -> None:
        """Closes the connection."""
        self._transport.close()

    def __enter__(self) -> "Client":  # noqa: PYI034 - typing.Self needs Python 3.11
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

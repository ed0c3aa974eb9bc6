"""A local order book, built order by order and checked against the exchange's digest."""

import zlib
from dataclasses import dataclass
from decimal import Decimal
from typing import Literal, NamedTuple

from calx.api.exchange import OrderByOrderBook, VisibleOrder


class BookOrder(NamedTuple):
    order_id: str
    price: Decimal
    amount: int


@dataclass(frozen=True)
class Book:
    """A book at one moment, each side in priority order. It is empty and not `is_live` while it resynchronises."""

    instrument_name: str
    tick_size: Decimal
    is_live: bool
    change_id: int
    bids: tuple[BookOrder, ...]
    asks: tuple[BookOrder, ...]

    def levels(self, side: Literal["bids", "asks"]) -> list[tuple[Decimal, int]]:
        """Each price with its total lots, best first."""
        totals: dict[Decimal, int] = {}
        for order in self.bids if side == "bids" else self.asks:
            totals[order.price] = totals.get(order.price, 0) + order.amount
        return list(totals.items())

    @property
    def digest(self) -> int:
        """Equals the `digest` that the exchange publishes for the same `change_id`."""
        lines = (
            f"{direction} {order.order_id} {int(order.price / self.tick_size)} {order.amount}\n"
            for direction, orders in (("buy", self.bids), ("sell", self.asks))
            for order in orders
        )
        return zlib.crc32("".join(lines).encode())


class BookBuilder:
    """Applies the messages of `calx.orders.INSTRUMENT`."""

    def __init__(self, instrument_name: str, tick_size: Decimal) -> None:
        self._name = instrument_name
        self._tick_size = tick_size
        self._change_id: int | None = None
        # In order of arrival, so a stable sort by price gives priority.
        self._sides: dict[str, dict[str, BookOrder]] = {"buy": {}, "sell": {}}

    @property
    def is_live(self) -> bool:
        return self._change_id is not None

    def apply(self, message: OrderByOrderBook) -> None:
        """Ignores a duplicate. After a gap or a wrong digest the book is not live until the next snapshot."""
        if message["type"] == "snapshot":
            self._sides = {"buy": _by_id(message.get("bids", [])), "sell": _by_id(message.get("asks", []))}
        elif self._change_id is None or message["change_id"] <= self._change_id:
            return
        elif message.get("prev_change_id") != self._change_id:
            self.clear()
            return
        for change in message.get("changes", []):
            side, order_id = self._sides[change["direction"]], change["order_id"]
            if change["amount"] == 0 or change["action"] in ("add", "replace"):
                side.pop(order_id, None)
            if change["amount"] > 0:
                side[order_id] = BookOrder(order_id, change["price"], change["amount"])
        self._change_id = message["change_id"]
        if "digest" in message and message["digest"] != self.book().digest:
            self.clear()

    def clear(self) -> None:
        self._change_id = None
        self._sides = {"buy": {}, "sell": {}}

    def book(self) -> Book:
        bids = sorted(self._sides["buy"].values(), key=lambda order: -order.price)
        asks = sorted(self._sides["sell"].values(), key=lambda order: order.price)
        return Book(self._name, self._tick_size, self.is_live, self._change_id or 0, tuple(bids), tuple(asks))


def _by_id(orders: list[VisibleOrder]) -> dict[str, BookOrder]:
    return {each["order_id"]: BookOrder(each["order_id"], each["price"], each["amount"]) for each in orders}

"""What vn.py knows of the account's orders, trades and positions."""

import re
import secrets
from collections.abc import Iterable
from dataclasses import replace

from calx import ApiError, AsyncClient
from calx.api import exchange as api
from vnpy.trader.constant import Direction, Exchange, Offset, Status
from vnpy.trader.gateway import BaseGateway
from vnpy.trader.object import OrderData, PositionData

from vnpy_calx import convert
from vnpy_calx.convert import Json

_AFTER_EVERY_EVENT = 2**53 - 1
# Other programs of the account may reuse their client order ids, so only ours name an order, also after a restart.
_OWN_ID = re.compile(r"vn[0-9a-f]{14}")


def new_orderid() -> str:
    return "vn" + secrets.token_hex(7)


class Account:
    """Emits each change once: orders, then trades, then positions.

    vn.py adds each trade to the last position that it got. Both therefore come from one answer of the venue.
    """

    def __init__(self, gateway: BaseGateway, exchange: Exchange) -> None:
        self._gateway = gateway
        self.exchange = exchange
        self.is_net = True
        self.orders: dict[str, OrderData] = {}
        #: The venue's id of each order that it has accepted.
        self.venue_ids: dict[str, str] = {}
        self._local_ids: dict[str, str] = {}
        self._working: dict[str, OrderData] = {}
        self._trade_ids: set[str] = set()
        self._positions: dict[tuple[str, Direction], PositionData] = {}
        self._since: int | None = None

    async def catch_up(self, client: AsyncClient) -> None:
        """Emits what has changed. The first call emits the open orders and the business date's trades."""
        if self._since is not None:
            changes = await client.send(api.get_changes(since=self._since))
            if changes["complete"]:
                self._apply(changes, [], [])
                return
            self._gateway.write_log("the venue no longer has all changes since the last connection; reloading")
        since = (await client.send(api.get_changes(since=_AFTER_EVERY_EVENT)))["sequence"]
        orders, trades = await self._load(client)
        self._apply(await client.send(api.get_changes(since=since)), orders, trades)
        # vn.py cut its frozen lots while it added up the replayed trades, and counts them again only at an order.
        for order in self._working.values():
            self._gateway.on_order(replace(order))

    def reload_next(self) -> None:
        """Has the next `catch_up` ask for every working order."""
        self._since = None

    def emit(self, order: OrderData) -> None:
        self.track(order)
        self._gateway.on_order(replace(order))

    def track(self, order: OrderData) -> None:
        self.orders[order.orderid] = order
        if order.is_active():
            self._working[order.orderid] = order
        else:
            self._working.pop(order.orderid, None)

    def free_lots(self, close: OrderData) -> float:
        """The lots that an order can close, after the other working closes."""
        side = Direction.SHORT if close.direction is Direction.LONG else Direction.LONG
        held = self._positions.get((close.symbol, side))
        others = [order for order in self._working.values() if order.orderid != close.orderid]
        return float(held.volume - convert.closing_lots(held, others)) if held else 0

    async def _load(self, client: AsyncClient) -> tuple[list[Json], list[Json]]:
        """The open orders and the trades since the business date began or a working order was entered."""
        orders: dict[str, Json] = {each["order_id"]: each for each in await client.send(api.get_open_orders())}
        trades: list[Json] = []
        starts_ms = [convert.timestamp_ms(order.datetime) for order in self._working.values() if order.datetime]
        try:
            starts_ms += await _first_trade_ms(client)
            if starts_ms:
                async for trade in client.trades(start_timestamp=min(starts_ms)):
                    trades.append(trade)
                async for order in client.orders(start_timestamp=min(starts_ms), include_unfilled=False):
                    orders[order["order_id"]] = order
        except ApiError as error:
            if error.name != "history_unavailable":
                raise
            self._gateway.write_log(f"earlier trades may be missing: {error}")
        for orderid in self._working.keys() & self.venue_ids.keys():
            if (order_id := self.venue_ids[orderid]) not in orders:
                orders |= await self._find(client, orderid, order_id)
        return list(orders.values()), trades

    async def _find(self, client: AsyncClient, orderid: str, order_id: str) -> dict[str, Json]:
        try:
            return {order_id: await client.send(api.get_order_state(order_id=order_id))}
        except ApiError as error:
            if error.name not in ("order_not_found", "history_unavailable"):
                raise
            self._gateway.write_log(f"order {orderid} has ended, but its fills are unknown: {error}")
            self.emit(replace(self.orders[orderid], status=Status.CANCELLED))
            return {}

    def _apply(self, changes: Json, orders: list[Json], trades: list[Json]) -> None:
        self._since = max(self._since or 0, changes["sequence"])
        latest = {order["order_id"]: order for order in orders + changes["orders"]}
        for order in sorted(latest.values(), key=lambda each: each["creation_timestamp"]):
            self._on_order(order)
        trades = trades + changes["trades"][::-1]
        for source in trades:
            of_order = self.orders.get(self._local_ids.get(source["order_id"], ""))
            trade = convert.trade(self._gateway.gateway_name, source, of_order, self.exchange)
            if trade.tradeid not in self._trade_ids:
                self._trade_ids.add(trade.tradeid)
                self._gateway.on_trade(trade)
        self._on_positions(changes["positions"], {trade["instrument_name"] for trade in trades})

    def _on_order(self, source: Json) -> None:
        client_id = source.get("client_order_id", "")
        orderid = client_id if _OWN_ID.fullmatch(client_id) else source["order_id"]
        self.venue_ids[orderid], self._local_ids[source["order_id"]] = source["order_id"], orderid
        order = convert.order(self._gateway.gateway_name, source, orderid, self.exchange)
        known = self.orders.get(orderid)
        if known and known.offset is not Offset.NONE:
            order.offset = known.offset
        order.reference = known.reference if known else ""
        if known != order:
            self.emit(order)

    def _on_positions(self, sources: Iterable[Json], traded: set[str]) -> None:
        """vn.py keeps a position, and its own sum of trades, until it gets another; so flat sides are emitted too."""
        name, before = self._gateway.gateway_name, self._positions
        held = [side for source in sources for side in convert.positions(name, source, self.exchange)]
        self._positions = {(side.symbol, side.direction): side for side in held}
        touched = {(symbol, side) for symbol in traded for side in (Direction.LONG, Direction.SHORT)}
        for symbol, side in (before.keys() | touched) - self._positions.keys():
            self._gateway.on_position(PositionData(name, symbol, self.exchange, side))
        working = list(self._working.values())
        for key, position in self._positions.items():
            position.frozen = convert.closing_lots(position, working)
            if key in touched or position != before.get(key):
                self._gateway.on_position(replace(position))

    def repeat_positions(self) -> None:
        for position in self._positions.values():
            self._gateway.on_position(replace(position))


async def _first_trade_ms(client: AsyncClient) -> list[int]:
    """The time of the account's first trade of the business date, night session included, if it has one."""
    today = min((await client.send(api.get_venue()))["business_dates"].values(), default="")
    first_ms: list[int] = []
    async for row in client.transactions(query="trade"):
        if row["info"]["business_date"] < today:
            break
        first_ms = [row["timestamp"]]
    return first_ms

"""The gateway. vn.py calls it from its own threads; all its state lives on one event loop."""

import asyncio
import secrets
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from dataclasses import replace
from typing import Any, ClassVar

from calx import ApiError, AsyncClient, CalxError, Message, OutcomeUnknown, Request
from calx.retry import is_transient
from vnpy.event import EventEngine
from vnpy.trader.constant import Direction, Exchange, Status
from vnpy.trader.gateway import BaseGateway
from vnpy.trader.object import CancelRequest, OrderData, OrderRequest, PositionData, SubscribeRequest

from vnpy_calx import convert
from vnpy_calx.convert import Json

# Marks move funds, and a new date moves lots from today to yesterday, without a change of the account's orders.
_REFRESH_S = 2
_REFRESHES_PER_LISTING = 15


class CalxGateway(BaseGateway):
    """Trades one account. The SDK reconnects, and delivers each trade once."""

    default_name = "CALX"
    default_setting: ClassVar[dict[str, Any]] = {"url": "http://127.0.0.1:8090", "client_id": "", "client_secret": ""}
    exchanges: ClassVar[list[Exchange]] = [convert.EXCHANGE]

    def __init__(self, event_engine: EventEngine, gateway_name: str) -> None:
        super().__init__(event_engine, gateway_name)
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, name="calx-gateway", daemon=True).start()
        self._client: AsyncClient | None = None
        self._following: Future[None] | None = None
        # Orders and cancels reach the venue in the order of their calls.
        self._turn = asyncio.Lock()
        self._contracts: set[str] = set()
        self._watched: set[str] = set()
        self._orders: dict[str, OrderData] = {}
        self._venue_ids: dict[str, str] = {}
        self._local_ids: dict[str, str] = {}
        self._positions: dict[str, PositionData] = {}

    def connect(self, setting: dict[str, Any]) -> None:
        if self._following and not self._following.done():
            self.write_log("already connected")
            return
        try:
            self._client = AsyncClient(setting["url"], setting["client_id"], setting["client_secret"])
        except ValueError as error:
            self.write_log(f"cannot connect: {error}")
            return
        self._following = self._start("connection", self._follow)

    def close(self) -> None:
        client, self._client = self._client, None
        if self._following:
            self._following.cancel()
        if client:
            asyncio.run_coroutine_threadsafe(client.close(), self._loop).result()

    def subscribe(self, req: SubscribeRequest) -> None:
        self._start(f"subscription of {req.symbol}", lambda client: self._watch(client, req.symbol))

    def send_order(self, req: OrderRequest) -> str:
        order = req.create_order_data(secrets.token_hex(8), self.gateway_name)
        self.on_order(replace(order))
        if self._start("order", lambda client: self._send(client, req, order)) is None:
            self.on_order(replace(order, status=Status.REJECTED))
        return str(order.vt_orderid)

    def cancel_order(self, req: CancelRequest) -> None:
        self._start("cancel", lambda client: self._cancel(client, req.orderid))

    def query_account(self) -> None:
        self._start("query of funds", self._query_account)

    def query_position(self) -> None:
        self._start("query of positions", self._query_positions)

    def _start(self, name: str, work: Callable[[AsyncClient], Coroutine[Any, Any, None]]) -> Future[None] | None:
        """Runs work on the loop, and logs its failure."""
        client = self._client
        if client is None:
            self.write_log(f"{name} failed: not connected")
            return None

        async def logged() -> None:
            try:
                await work(client)
            except Exception as error:  # noqa: BLE001 - nobody reads the future, so the log is the only trace
                self.write_log(f"{name} failed: {error}")

        return asyncio.run_coroutine_threadsafe(logged(), self._loop)

    async def _follow(self, client: AsyncClient) -> None:
        await self._query_contracts(client)
        stream = await client.watch_account()
        await self._query_orders(client)
        await self._query_account(client)
        self.write_log("connected")
        refreshing = asyncio.create_task(self._refresh(client))
        try:
            async for changes in stream:
                for order in changes["orders"]:
                    self._on_order(order)
                for trade in changes["trades"]:
                    of_order = self._orders.get(self._local_ids.get(trade["order_id"], ""))
                    self.on_trade(convert.trade(self.gateway_name, trade, of_order))
                self._on_positions(list(changes["positions"]))
                if not changes["complete"]:
                    self.write_log("the venue no longer has all changes since the last connection; reloading orders")
                    await self._query_orders(client)
        finally:
            refreshing.cancel()

    async def _refresh(self, client: AsyncClient) -> None:
        rounds = 0
        while True:
            await asyncio.sleep(_REFRESH_S)
            rounds += 1
            try:
                await self._query_account(client)
                await self._query_positions(client)
                if rounds % _REFRESHES_PER_LISTING == 0:
                    await self._query_contracts(client)
            except CalxError as error:
                self.write_log(f"refresh failed: {error}")
                if not is_transient(error):
                    return

    async def _query_contracts(self, client: AsyncClient) -> None:
        for instrument in await client.instruments():
            if instrument["instrument_name"] not in self._contracts:
                self._contracts.add(instrument["instrument_name"])
                self.on_contract(convert.contract(self.gateway_name, instrument))

    async def _query_account(self, client: AsyncClient) -> None:
        funds: Json = await client.send(Request("private/get_account_summaries", {}))
        for summary in funds["summaries"]:
            self.on_account(convert.account(self.gateway_name, summary))

    async def _query_positions(self, client: AsyncClient) -> None:
        self._on_positions(list(await client.positions()))

    async def _query_orders(self, client: AsyncClient) -> None:
        """Loads the open orders, and the end of those that were open."""
        missing = {self._venue_ids[key] for key, order in self._orders.items() if order.is_active() and order.datetime}
        working: list[Json] = await client.send(Request("private/get_open_orders", {}))
        for order in working:
            missing.discard(order["order_id"])
            self._on_order(order)
        for order_id in missing:
            try:
                self._on_order(await client.send(Request("private/get_order_state", {"order_id": order_id})))
            except ApiError as error:
                self.write_log(f"order {order_id} has ended, but its fills are unknown: {error}")
                self._emit(replace(self._orders[self._local_ids[order_id]], status=Status.CANCELLED))

    async def _watch(self, client: AsyncClient, symbol: str) -> None:
        if symbol in self._watched:
            return
        self._watched.add(symbol)
        try:
            stream = await client.subscribe(f"ticker.{symbol}.100ms", f"book.{symbol}.none.10.100ms")
            snapshot = await client.order_book(symbol)
            latest: dict[str, Json] = {"ticker": snapshot, "book": snapshot}
            self.on_tick(convert.tick(self.gateway_name, **latest))
            async for message in stream:
                if isinstance(message, Message):
                    latest[message.channel.partition(".")[0]] = message.data
                    self.on_tick(convert.tick(self.gateway_name, **latest))
        finally:
            self._watched.discard(symbol)

    async def _send(self, client: AsyncClient, request: OrderRequest, order: OrderData) -> None:
        self._orders[order.orderid] = order
        method = "private/buy" if request.direction is Direction.LONG else "private/sell"
        async with self._turn:
            try:
                result: Json = await client.send(Request(method, convert.order_params(request, order.orderid)))
                self._venue_ids[order.orderid] = result["order"]["order_id"]
            except OutcomeUnknown:
                # The account's stream shows the order if it has arrived.
                raise
            except (CalxError, ValueError):
                self._emit(replace(order, status=Status.REJECTED))
                raise

    async def _cancel(self, client: AsyncClient, orderid: str) -> None:
        async with self._turn:
            if orderid not in self._venue_ids:
                raise ValueError(f"the venue has not accepted order {orderid}")
            await client.cancel(self._venue_ids[orderid])

    def _on_order(self, source: Json) -> None:
        # Other programs of the account may reuse their client order ids, so only our own are names.
        own = self._orders.get(source.get("client_order_id", ""))
        order = convert.order(self.gateway_name, source, own.orderid if own else source["order_id"])
        self._venue_ids[order.orderid], self._local_ids[source["order_id"]] = source["order_id"], order.orderid
        if own:
            order.offset, order.reference = own.offset, own.reference
        known = self._orders.get(order.orderid)
        if known is None or known.is_active() and known != order and known.traded <= order.traded:
            self._emit(order)

    def _emit(self, order: OrderData) -> None:
        self._orders[order.orderid] = order
        self.on_order(replace(order))

    def _on_positions(self, sources: list[Json]) -> None:
        """vn.py keeps a position until it gets an empty one."""
        held = [convert.position(self.gateway_name, source) for source in sources if source["size"]]
        before, self._positions = self._positions, {position.vt_positionid: position for position in held}
        for key in before.keys() - self._positions.keys():
            self.on_position(replace(before[key], volume=0, frozen=0, yd_volume=0, price=0, pnl=0))
        working = [order for order in self._orders.values() if order.is_active()]
        for position in held:
            position.frozen = convert.closing_lots(position, working)
            self.on_position(position)

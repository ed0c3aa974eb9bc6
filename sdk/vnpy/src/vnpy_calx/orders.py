"""Orders and cancels on their way to the venue."""

import asyncio
import time
from dataclasses import replace

from calx import ApiError, CalxError, OutcomeUnknown, Request
from calx.api import exchange as api
from calx.retry import is_transient
from vnpy.trader.constant import Direction, Offset, Status
from vnpy.trader.gateway import BaseGateway
from vnpy.trader.object import OrderData, OrderRequest

from vnpy_calx import convert
from vnpy_calx.account import Account
from vnpy_calx.link import Link

# The API's bound on how long a command can still be on its way from a gateway to the exchange.
_IN_FLIGHT_S = 10
# The exchange still recognises the copy of an order that is this old.
_MAX_COPY_AGE_S = 600
_PAST_DEADLINE_MS = 1
_BUSY_DELAY_S = 0.1
_ORDER_TIMEOUT_S = 5
# Below the SDK's own limit, beyond which it would queue an order.
_MAX_UNANSWERED = 50


class Orders:
    """An order is sent now or rejected, and never entered later. A cancel is kept until the venue has had it."""

    def __init__(self, gateway: BaseGateway, account: Account) -> None:
        self._gateway = gateway
        self._account = account
        self._unanswered = asyncio.Semaphore(_MAX_UNANSWERED)
        # When the answer to each unresolved order was lost, by the monotonic clock.
        self._lost_s: dict[str, float] = {}
        self._expired_copies: dict[str, Request[convert.Json]] = {}
        self._written_off: set[str] = set()
        self._to_cancel: set[str] = set()
        self._cancelling: set[str] = set()

    async def send(self, link: Link, request: OrderRequest, order: OrderData) -> None:
        self._account.track(order)
        try:
            self._account.venue_ids[order.orderid] = await self._enter(link, request, order)
        except OutcomeUnknown as error:
            self._gateway.write_log(f"order {order.orderid} will be resolved when the venue answers: {error}")
            self._lost_s[order.orderid] = time.monotonic()
            params = {**error.params, "valid_until": _PAST_DEADLINE_MS}
            self._expired_copies[order.orderid] = Request(error.method, params)
        except (CalxError, ValueError) as error:
            self._reject(order, error)
        link.changed.set()
        if order.orderid in self._to_cancel:
            await self.cancel(link, order.orderid)

    async def cancel(self, link: Link, orderid: str) -> None:
        order = self._account.orders.get(orderid)
        if order is None or not order.is_active():
            self._to_cancel.discard(orderid)
            if order is None:
                self._gateway.write_log(f"cancel failed: there is no order {orderid}")
            return
        self._to_cancel.add(orderid)
        if orderid in self._cancelling or orderid not in self._account.venue_ids:
            return
        self._cancelling.add(orderid)
        try:
            async with self._unanswered:
                await link.client.send_once(api.cancel(order_id=self._account.venue_ids[orderid]))
            self._to_cancel.discard(orderid)
            link.changed.set()
        except CalxError as error:
            if not is_transient(error):
                self._to_cancel.discard(orderid)
                # An order that has just ended is reported as that.
                if not (isinstance(error, ApiError) and error.name == "not_open_order"):
                    self._gateway.write_log(f"cancel of {orderid} failed: {error}")
        finally:
            self._cancelling.discard(orderid)

    async def follow_up(self, link: Link) -> None:
        """After the account has caught up: sends the cancels that are still due, and resolves lost orders."""
        for orderid in self._written_off & self._account.venue_ids.keys():
            self._written_off.remove(orderid)
            self._to_cancel.add(orderid)
            self._gateway.write_log(f"order {orderid} has arrived after it was reported as rejected; cancelling it")
        await asyncio.gather(*(self.cancel(link, orderid) for orderid in list(self._to_cancel)))
        for orderid, lost_s in list(self._lost_s.items()):
            if orderid in self._account.venue_ids or await self._resolve(link, orderid, lost_s):
                del self._lost_s[orderid], self._expired_copies[orderid]

    async def _enter(self, link: Link, request: OrderRequest, order: OrderData) -> str:
        method = "private/buy" if request.direction is Direction.LONG else "private/sell"
        entry: Request[convert.Json] = Request(method, convert.order_params(request, order.orderid))
        if link.deadline_s:
            entry.params["valid_until"] = round((link.now.timestamp() + link.deadline_s) * 1000)
        deadline_s = time.monotonic() + _ORDER_TIMEOUT_S
        # On a net account the venue would shrink such a close, and vn.py would show it as all traded.
        closes = order.offset not in (Offset.NONE, Offset.OPEN)
        if link.is_online and self._account.is_net and closes and order.volume > self._account.free_lots(order):
            raise ValueError("it would close more lots than are free")
        while True:
            async with self._unanswered:
                if not link.is_online:
                    raise ValueError("not connected")
                if order.orderid in self._to_cancel or time.monotonic() > deadline_s:
                    raise ValueError("it was cancelled or went stale while the venue was busy")
                try:
                    return str((await link.client.send_once(entry))["order"]["order_id"])
                except ApiError as error:
                    if error.name == "not_implemented" and error.data.get("param") == "valid_until":
                        self._gateway.write_log("the venue has no deadlines, so a delayed order can still fill")
                        link.deadline_s = 0
                        del entry.params["valid_until"]
                        continue
                    if not is_transient(error):
                        raise
            await asyncio.sleep(_BUSY_DELAY_S)

    async def _resolve(self, link: Link, orderid: str, lost_s: float) -> bool:
        """Returns whether the order's fate is known."""
        age_s = time.monotonic() - lost_s
        try:
            venue_id = await self._find(link, orderid, age_s)
        except ApiError as error:
            is_absent = error.name == "order_not_found" or error.data.get("reason") == "DEADLINE_PASSED"
            if not is_absent or age_s <= _IN_FLIGHT_S:
                return False
            self._written_off.add(orderid)
            self._reject(self._account.orders[orderid], "it never reached the venue")
            return True
        self._account.venue_ids[orderid] = venue_id
        self._account.reload_next()
        link.changed.set()
        return True

    async def _find(self, link: Link, orderid: str, age_s: float) -> str:
        """Returns the venue's id. If the records cannot know, the exchange recognises an expired copy or rejects it."""
        try:
            return str((await link.client.send_once(api.resolve_order(client_order_id=orderid)))["order_id"])
        except ApiError as error:
            if error.name != "history_unavailable" or age_s > _MAX_COPY_AGE_S:
                raise
        return str((await link.client.send_once(self._expired_copies[orderid]))["order"]["order_id"])

    def _reject(self, order: OrderData, reason: object) -> None:
        self._gateway.write_log(f"order failed: {reason}")
        self._account.emit(replace(order, status=Status.REJECTED))

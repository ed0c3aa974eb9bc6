"""Sends, follows and cancels orders. vn.py has no client order id, no amendment and no query for orders."""

import time
from dataclasses import dataclass
from typing import Any

from vnpy.trader.constant import Direction, Exchange, Offset, OrderType, Status
from vnpy.trader.gateway import BaseGateway
from vnpy.trader.object import CancelRequest, ContractData, OrderData, OrderRequest, TradeData

from calx_sidecar.cancels import CancelBudget
from calx_sidecar.causes import Causes, Rejection
from calx_sidecar.holdings import Holding
from calx_sidecar.market import MICROS, micros
from calx_sidecar.orders import DONE, PENDING, REJECTED, WORKING, Journal, Leg, Order
from calx_sidecar.output import Output

_STATES = {
    Status.SUBMITTING: PENDING,
    Status.NOTTRADED: WORKING,
    Status.PARTTRADED: WORKING,
    Status.ALLTRADED: DONE,
    Status.CANCELLED: DONE,
    Status.REJECTED: REJECTED,
}
_NEVER = float("inf")
# A replay shows each past state of an order, so one that looks open may be closed a moment later.
_REPLAY_S = 0.5
_FIRST_RETRY_S = 2.0
_MAX_RETRY_S = 16.0
_KEEP_S = 24 * 3600
_FORGET_EVERY_S = 3600


@dataclass
class Tracked:
    """A leg in this session. `exchange` is None until the venue has shown a leg of an earlier session."""

    order: Order
    leg: Leg
    exchange: Exchange | None = None
    is_new: bool = False
    changed_s: float = 0
    cancel_s: float = _NEVER
    retry_s: float = _FIRST_RETRY_S


class Desk:
    """Every order of an earlier session is cancelled. Those of this session are sent once."""

    def __init__(
        self, gateway: BaseGateway, journal: Journal, output: Output, holdings: dict[str, Holding], budget: CancelBudget
    ) -> None:
        self._budget = budget
        self._gateway = gateway
        self._journal = journal
        self._output = output
        self._holdings = holdings
        self._open = [
            Tracked(order, leg) for order in journal.orders.values() for leg in order.legs if not leg.is_complete
        ]
        self._by_id = {each.leg.orderid: each for each in self._open if each.leg.orderid}
        self._early: dict[str, dict[str, TradeData]] = {}
        self._causes = Causes()
        self._first_rejections: dict[int, Rejection] = {}
        self._unreported: dict[int, Order] = {}
        self._next_cancel_s = 0.0
        self._forget_s = 0.0
        self._is_replaying = True

    def end_replay(self) -> None:
        """From now on the orders of other programs are ignored."""
        self._is_replaying = False
        self._early.clear()
        self._open = [each for each in self._open if each.order.ref]
        self._by_id = {each.leg.orderid: each for each in self._open if each.leg.orderid}

    def send(self, request: dict[str, Any], contract: ContractData, now_s: float) -> None:
        holding = self._holdings[contract.symbol]
        parts = holding.split(
            OrderRequest(
                symbol=contract.symbol,
                exchange=contract.exchange,
                direction=Direction.LONG if request["buy"] else Direction.SHORT,
                type=OrderType.FAK if request["ioc"] else OrderType.LIMIT,
                # The venue would reject more. The parent sends the rest when this order has ended.
                volume=min(request["lots"], contract.max_volume or request["lots"]),
                price=request["price"] / MICROS,
            )
        )
        # The minimum binds only what opens a position, so that a smaller rest can still be closed.
        parts = [
            part
            for part in parts
            if part.volume >= contract.min_volume or part.offset not in (Offset.OPEN, Offset.NONE)
        ]
        if not parts:
            reason = f"an opening order in {contract.symbol} needs at least {contract.min_volume:g} lots"
            self._output.send("order", ref=request["ref"], state=REJECTED, filled=0, reason=reason)
            return
        only_closes = all(part.offset not in (Offset.OPEN, Offset.NONE) for part in parts)
        client, closes = request.get("client", ""), request.get("closes", only_closes)
        is_over_share = self._budget.exceeds_share(contract.symbol, client, len(parts), closes)
        if is_over_share or not self._budget.try_spend(contract.symbol, len(parts), is_urgent=request["ioc"] or closes):
            # Without the prefix "not sent", for which the broker would also hold back the orders that close.
            # The broker knows a used-up share by these first words (Child.hasUsedItsShare).
            budget = "your share of the day's cancels" if is_over_share else "the day's budget of cancels"
            reason = f"{budget} in {contract.symbol} is used up; it is renewed at 20:00 in Shanghai"
            self._output.send("order", ref=request["ref"], state=REJECTED, filled=0, reason=reason)
            return
        legs = [Leg(round(part.volume)) for part in parts]
        order = Order(request["ref"], contract.symbol, request["buy"], request["price"], legs, time.time())
        # An order that the journal lacks was certainly never sent.
        self._journal.write(order, is_durable=True)
        is_refused = False
        for part, leg in zip(parts, legs):
            vt_orderid = "" if is_refused else self._gateway.send_order(part)
            is_refused = not vt_orderid
            self._budget.on_sent(contract.symbol, vt_orderid.partition(".")[2] if vt_orderid else "", client)
            if is_refused:
                if order.ref not in self._first_rejections:
                    self._first_rejections[order.ref] = self._causes.add("", now_s)
                leg.state = REJECTED
                continue
            leg.orderid = vt_orderid.partition(".")[2]
            # Some venues let an immediate order rest.
            cancel_s = now_s + _FIRST_RETRY_S if request["ioc"] else _NEVER
            self._track(Tracked(order, leg, contract.exchange, True, now_s, cancel_s))
            holding.on_order(part.create_order_data(leg.orderid, self._gateway.gateway_name))
        self._changed(order, now_s)

    def cancel(self, ref: int | None, now_s: float) -> None:
        """Cancels an order, or with None all of them, until the venue confirms it."""
        for each in self._open:
            if ref in (None, each.order.ref) and each.retry_s == _FIRST_RETRY_S:
                each.cancel_s = min(each.cancel_s, now_s)

    def on_order(self, data: OrderData, now_s: float) -> bool:
        """Returns whether it is news."""
        each = self._by_id.get(data.orderid)
        is_news = self._follow(data, now_s)
        self._budget.on_order(data, is_rejected=each is not None and each.leg.state == REJECTED)
        return is_news

    def _follow(self, data: OrderData, now_s: float) -> bool:
        self._causes.on_order(data.orderid)
        each = self._by_id.get(data.orderid)
        terms = (data.symbol, data.direction is Direction.LONG, micros(data.price), round(data.volume))
        # Some gateways number their orders from 1 in each session.
        if each is None or each.exchange is None and _terms(each) != terms:
            if not self._is_replaying:
                return False
            leg = Leg(terms[3], data.orderid)
            each = self._track(Tracked(Order(0, terms[0], terms[1], terms[2], [leg]), leg))
        leg, is_first = each.leg, each.exchange is None
        before = (leg.state, leg.traded)
        if is_first:
            each.exchange, each.cancel_s = data.exchange, now_s + _REPLAY_S
        if leg.state == PENDING or leg.state == WORKING and _STATES[data.status] != PENDING:
            # Older gateways report the exchange's rejections as cancels, which the parent would answer with a new order.
            is_unasked = each.is_new and each.cancel_s == _NEVER and leg.state == PENDING and not data.traded
            leg.state = REJECTED if is_unasked and data.status is Status.CANCELLED else _STATES[data.status]
            if leg.state == REJECTED:
                self._first_rejections.setdefault(each.order.ref, self._causes.add(leg.orderid, now_s))
            if each.is_new and leg.filled < leg.lots:
                self._holdings[data.symbol].on_order(data)
        leg.traded = max(leg.traded, leg.lots if data.status is Status.ALLTRADED else round(data.traded))
        for trade in self._early.pop(data.orderid, {}).values():
            self.on_trade(trade, now_s)
        if before != (leg.state, leg.traded):
            each.changed_s = now_s
            self._changed(each.order, now_s)
        return is_first or before != (leg.state, leg.traded)

    def on_trade(self, trade: TradeData, now_s: float) -> bool:
        """Returns whether it is news."""
        each = self._by_id.get(trade.orderid)
        if each is None or each.exchange is None:
            if not self._is_replaying:
                return False
            early = self._early.setdefault(trade.orderid, {})
            return early.setdefault(trade.tradeid, trade) is trade
        if trade.tradeid in each.leg.fills:
            return False
        lots, price_micros = round(trade.volume), micros(trade.price)
        each.leg.fills[trade.tradeid] = [lots, price_micros]
        each.changed_s = now_s
        if each.is_new:
            holding = self._holdings[trade.symbol]
            holding.on_trade(trade)
            if not each.leg.is_active:
                holding.release(trade.vt_orderid)
            self._output.send("fill", **each.order.fill(trade.tradeid, lots, price_micros))
            self._output.send("position", symbol=trade.symbol, lots=holding.lots)
        self._changed(each.order, now_s)
        return True

    def on_log(self, text: str, now_s: float) -> None:
        self._causes.on_log(text, now_s)

    def report_rejections(self, now_s: float) -> None:
        """Reports those whose cause has had time to arrive."""
        if not self._causes.settle(now_s):
            return
        for ref, order in self._unreported.items():
            report = order.report()
            if rejection := self._first_rejections.pop(ref, None):
                prefix = rejection.prefix(was_sent=any(leg.orderid for leg in order.legs))
                report["reason"] = prefix + self._output.masked(rejection.cause)
            self._output.send("order", **report)
        self._unreported.clear()

    def active(self) -> list[Tracked]:
        """The legs that are known to be open at the venue, or on their way there."""
        return [each for each in self._open if each.exchange and each.leg.is_active and self._is_ours(each)]

    def longest_wait_s(self, now_s: float) -> float:
        """For the answer to an order, or for trades that an order's total has announced."""
        return max(
            (
                now_s - each.changed_s
                for each in self._open
                if each.is_new and (each.leg.state == PENDING or each.leg.traded > each.leg.filled)
            ),
            default=0,
        )

    def send_cancels(self, now_s: float, per_second: float) -> list[Tracked]:
        """Sends those that are due and fit the rate. Returns the legs that got their first one."""
        self._open = [each for each in self._open if not each.leg.is_complete]
        first = []
        for each in self.active():
            if each.cancel_s <= now_s and self._next_cancel_s <= now_s and each.exchange:
                # Half a second's cancels may go at once.
                self._next_cancel_s = max(self._next_cancel_s, now_s - 0.5) + 1 / per_second
                if each.retry_s == _FIRST_RETRY_S:
                    first.append(each)
                    self._adopt(each, now_s)
                each.cancel_s, each.retry_s = now_s + each.retry_s, min(_MAX_RETRY_S, 2 * each.retry_s)
                self._gateway.cancel_order(CancelRequest(each.leg.orderid, each.order.symbol, each.exchange))
        return first

    def answer(self, request_id: int, refs: list[int], now_s: float) -> None:
        """Reports these orders. One of an earlier session whose end the venue has not shown is unknown."""
        orders = [self._journal.orders[ref] for ref in refs if ref in self._journal.orders]
        live = {each.order.ref for each in self._open if each.is_new}
        self._output.send(
            "answer",
            id=request_id,
            orders=[order.report() for order in orders],
            fills=[order.fill(key, *fill) for order in orders for leg in order.legs for key, fill in leg.fills.items()],
            unknown=[order.ref for order in orders if not order.is_complete and order.ref not in live],
        )
        if now_s >= self._forget_s:
            self._forget_s = now_s + _FORGET_EVERY_S
            old = {ref for ref, order in self._journal.orders.items() if time.time() - order.sent_epoch_s > _KEEP_S}
            self._journal.forget(old - set(refs) - live)

    def _is_ours(self, each: Tracked) -> bool:
        return bool(each.order.ref) or each.order.symbol in self._holdings

    def _track(self, each: Tracked) -> Tracked:
        self._open.append(each)
        self._by_id[each.leg.orderid] = each
        return each

    def _adopt(self, found: Tracked, now_s: float) -> None:
        """An open order with an unknown id is the journal's order with its terms, if there is one of each."""
        alike = [each for each in self._open if _terms(each) == _terms(found) and each is not found]
        if found.order.ref or len(alike) != 1 or alike[0].exchange:
            return
        lost = alike[0]
        self._open.remove(lost)
        self._by_id = {key: each for key, each in self._by_id.items() if each is not lost}
        found.leg.fills |= lost.leg.fills
        lost.order.legs = [found.leg if leg is lost.leg else leg for leg in lost.order.legs]
        found.order = lost.order
        self._changed(found.order, now_s)

    def _changed(self, order: Order, now_s: float) -> None:
        if not order.ref:
            return
        self._journal.write(order)
        if any(leg.state in (DONE, REJECTED) and leg.traded < leg.lots for leg in order.legs):
            # The parent knows one order, so no part of it may outlive another.
            self.cancel(order.ref, now_s)
        legs = [self._by_id.get(leg.orderid) for leg in order.legs]
        is_new = any(each and each.is_new and each.order is order for each in legs)
        if order.state == REJECTED:
            self._unreported[order.ref] = order
        elif is_new:
            self._output.send("order", **order.report())
        if order.state == DONE:
            self._first_rejections.pop(order.ref, None)
        if is_new and order.is_complete:
            # A replay of it is then ignored, like any order of another program.
            for leg in order.legs:
                self._by_id.pop(leg.orderid, None)


def _terms(each: Tracked) -> tuple[str, bool, int, int]:
    return each.order.symbol, each.order.is_buy, each.order.price_micros, each.leg.lots

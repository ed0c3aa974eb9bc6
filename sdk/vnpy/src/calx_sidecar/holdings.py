"""Positions, and the open and close offsets that follow from them."""

from dataclasses import replace

from vnpy.trader.constant import Direction
from vnpy.trader.converter import PositionHolding
from vnpy.trader.object import ContractData, OrderData, OrderRequest, PositionData, TradeData


class Holding:
    """One contract's position.

    Trades move it at once. A gateway's snapshot may be older or newer than the last trade, so one that differs is
    adopted only when no trade or later snapshot contradicts it. That takes in exercises, expiries and new days.
    """

    def __init__(self, contract: ContractData) -> None:
        self._is_net = contract.net_position
        self._sides = PositionHolding(contract)
        self._differences: dict[Direction, tuple[PositionData, float]] = {}

    @property
    def lots(self) -> int:
        return round(self._sides.long_pos - self._sides.short_pos)

    def split(self, request: OrderRequest) -> list[OrderRequest]:
        """Closes today's and yesterday's lots that no other order closes, and opens the rest."""
        return [request] if self._is_net else list(self._sides.convert_order_request_net(request))

    def on_order(self, order: OrderData) -> None:
        self._sides.update_order(order)

    def release(self, vt_orderid: str) -> None:
        """Frees the lots of a closing order whose trades have come before its end."""
        self._sides.active_orders.pop(vt_orderid, None)
        self._sides.calculate_frozen()

    def on_trade(self, trade: TradeData) -> None:
        self._differences.clear()
        if self._is_net:
            self._sides.long_pos += trade.volume if trade.direction is Direction.LONG else -trade.volume
        else:
            self._sides.update_trade(trade)

    def on_snapshot(self, position: PositionData, now_s: float) -> None:
        side = Direction.SHORT if position.direction is Direction.SHORT else Direction.LONG
        sides, reported = self._sides, (position.volume, position.yd_volume)
        earlier, since_s = self._differences.pop(side, (position, now_s))
        known = (sides.long_pos, sides.long_yd) if side is Direction.LONG else (sides.short_pos, sides.short_yd)
        if reported != known:
            is_repeated = (earlier.volume, earlier.yd_volume) == reported
            self._differences[side] = (replace(position, direction=side), since_s if is_repeated else now_s)

    def adopt(self, until_s: float) -> bool:
        """Adopts the differences that were first reported up to this time. Returns whether the position has changed."""
        before = self.lots
        for side, (position, since_s) in list(self._differences.items()):
            if since_s <= until_s:
                del self._differences[side]
                self._sides.update_position(position)
                self._sides.calculate_frozen()
        return self.lots != before

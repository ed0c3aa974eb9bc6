"""The gateway inside vn.py's own engines, against the venue that VnpyGatewayTest starts."""

import os
import threading
import unittest
import urllib.request
from collections.abc import Callable
from typing import Any

from vnpy.event import EventEngine
from vnpy.trader.constant import Direction, Exchange, Offset, OrderType, Product, Status
from vnpy.trader.engine import MainEngine
from vnpy.trader.object import OrderRequest, SubscribeRequest

from vnpy_calx import CalxGateway

SYMBOL = "H100-31DEC26"
VT_SYMBOL = SYMBOL + ".GLOBAL"
TIMEOUT_S = 60


class GatewayTest(unittest.TestCase):
    def setUp(self) -> None:
        self.changed = threading.Condition()
        self.logs: list[str] = []
        events = EventEngine()
        self.engine = MainEngine(events)
        self.addCleanup(self.engine.close)
        events.register("eLog", lambda event: self.logs.append(event.data.msg))
        events.register_general(self.on_event)
        self.engine.add_gateway(CalxGateway)
        keys = {"url": "CALX_URL", "client_id": "CLIENT_ID", "client_secret": "CLIENT_SECRET"}
        self.engine.connect({key: os.environ[name] for key, name in keys.items()}, "CALX")
        self.until(lambda: "connected" in self.logs)

    def on_event(self, _: object) -> None:
        with self.changed:
            self.changed.notify_all()

    def until(self, condition: Callable[[], Any]) -> Any:
        with self.changed:
            result = self.changed.wait_for(condition, TIMEOUT_S)
        self.assertTrue(result, self.logs)
        return result

    def send(self, direction: Direction, offset: Offset, lots: float, price: float, status: Status) -> Any:
        request = OrderRequest(SYMBOL, Exchange.GLOBAL, direction, OrderType.LIMIT, lots, price, offset)
        return self.reaches(self.engine.send_order(request, "CALX"), status)

    def reaches(self, vt_orderid: str, status: Status) -> Any:
        return self.until(lambda: (order := self.engine.get_order(vt_orderid)) and order.status is status and order)

    def holds(self, lots: int) -> Any:
        key = f"CALX.{VT_SYMBOL}.{Direction.LONG.value}"
        return self.until(lambda: (held := self.engine.get_position(key)) and held.volume == lots and held)

    def test_a_day_of_trading(self) -> None:
        contract = self.until(lambda: self.engine.get_contract(VT_SYMBOL))
        self.assertEqual((contract.product, contract.size, contract.pricetick), (Product.FUTURES, 730, 0.01))
        self.engine.subscribe(SubscribeRequest(SYMBOL, Exchange.GLOBAL), "CALX")
        tick = self.until(lambda: self.engine.get_tick(VT_SYMBOL))
        self.assertEqual((tick.bid_price_1, tick.ask_price_1), (2.49, 2.51))

        resting = self.send(Direction.LONG, Offset.OPEN, 1, 2.4 + 0.05, Status.NOTTRADED)
        self.engine.cancel_order(resting.create_cancel_request(), "CALX")
        self.reaches(resting.vt_orderid, Status.CANCELLED)
        self.send(Direction.LONG, Offset.OPEN, 1.5, 2.45, Status.REJECTED)
        self.send(Direction.SHORT, Offset.CLOSE, 1, 2.49, Status.REJECTED)

        self.send(Direction.LONG, Offset.OPEN, 2, 2.51, Status.ALLTRADED)
        held = self.holds(2)
        self.assertEqual((held.price, held.yd_volume), (2.51, 0))
        self.until(lambda: self.engine.get_tick(VT_SYMBOL).last_price == 2.51)
        self.until(lambda: self.engine.get_account("CALX.USD").frozen > 0)

        closing = self.send(Direction.SHORT, Offset.CLOSE, 1, 2.55, Status.NOTTRADED)
        self.until(lambda: self.engine.get_position(held.vt_positionid).frozen == 1)
        self.engine.cancel_order(closing.create_cancel_request(), "CALX")
        self.until(lambda: self.engine.get_position(held.vt_positionid).frozen == 0)

        # The venue's gateway restarts, and the order fills while it is down.
        missed = self.send(Direction.LONG, Offset.OPEN, 1, 2.50, Status.NOTTRADED)
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
            os.environ["CONTROL_URL"] + "/sell-while-down"
        ).close()
        self.reaches(missed.vt_orderid, Status.ALLTRADED)
        self.holds(3)

        self.send(Direction.SHORT, Offset.CLOSETODAY, 4, 2.49, Status.REJECTED)
        self.until(lambda: any("today_lots_exceeded" in line for line in self.logs))
        self.send(Direction.SHORT, Offset.CLOSETODAY, 3, 2.49, Status.ALLTRADED)
        self.holds(0)
        self.until(lambda: self.engine.get_tick(VT_SYMBOL).last_price == 2.49)
        self.assertEqual(
            [(trade.offset, trade.volume, trade.price) for trade in self.engine.get_all_trades()],
            [(Offset.OPEN, 2, 2.51), (Offset.OPEN, 1, 2.50), (Offset.CLOSETODAY, 3, 2.49)],
        )


if __name__ == "__main__":
    unittest.main()

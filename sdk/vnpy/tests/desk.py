"""vn.py without its window, for the tests."""

import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

from vnpy.event import Event, EventEngine
from vnpy.trader.constant import Direction, Exchange, Offset, OrderType, Status
from vnpy.trader.engine import MainEngine
from vnpy.trader.object import OrderRequest, SubscribeRequest
from vnpy.trader.setting import SETTINGS
from vnpy_ctastrategy import CtaStrategyApp, CtaTemplate

from vnpy_calx import CalxGateway

T = TypeVar("T")
TIMEOUT_S = 60
_TIMER_S = 0.1


class Idle(CtaTemplate):
    """A strategy that only does what a test calls."""

    def on_init(self) -> None:
        pass


class Desk:
    """vn.py's main engine and CTA application with the gateway, and a record of their events."""

    def __init__(self, setting: dict[str, str]) -> None:
        SETTINGS["log.active"] = False
        self.setting = setting
        self.exchange = Exchange(setting.get("exchange", "GLOBAL"))
        self._changed = threading.Condition()
        self._events: list[Event] = []
        self._is_closed = False
        events = EventEngine(_TIMER_S)
        self.engine = MainEngine(events)
        events.register_general(self._on_event)
        self.gateway = self.engine.add_gateway(CalxGateway)
        self.cta = self.engine.add_app(CtaStrategyApp)
        self.cta.load_strategy_class()
        self.cta.register_event()

    def connect(self) -> None:
        before = self.logs.count("connected")
        self.engine.connect(self.setting, "CALX")
        self.until(lambda: self.logs.count("connected") > before)

    def close(self) -> None:
        if not self._is_closed:
            self._is_closed = True
            self.engine.close()

    def seen(self, kind: str) -> list[Any]:
        """The data of every event of a type, such as `eTick.`."""
        return [event.data for event in self._events if event.type == kind]

    @property
    def logs(self) -> list[str]:
        return [event.data.msg for event in self._events if event.type in ("eLog", "eCtaLog")]

    def until(self, condition: Callable[[], T | None], timeout_s: float = TIMEOUT_S) -> T:
        """Checks after events, so never in the middle of one."""
        deadline_s = time.monotonic() + timeout_s
        with self._changed:
            while not (result := condition()):
                if time.monotonic() > deadline_s:
                    raise AssertionError(f"it did not happen in time; the log ends with {self.logs[-20:]}")
                self._changed.wait(_TIMER_S)
        return result

    def on_event_thread(self, work: Callable[[], T]) -> T:
        """Runs work where vn.py runs strategies, after the events that are queued."""
        results: list[T] = []
        self.engine.event_engine.put(Event("eTestCall", lambda: results.append(work())))
        return self.until(lambda: results)[0]

    def start(self, name: str, symbol: str, kind: type = Idle, **parameters: Any) -> Any:
        """Adds, initialises and starts a strategy."""
        self.cta.classes[kind.__name__] = kind
        self.cta.add_strategy(kind.__name__, name, self.vt_symbol(symbol), parameters)
        self.cta.init_strategy(name).result()
        self.cta.start_strategy(name)
        return self.cta.strategies[name]

    def vt_symbol(self, symbol: str) -> str:
        return f"{symbol}.{self.exchange.value}"

    def watch(self, symbol: str) -> Any:
        self.engine.subscribe(SubscribeRequest(symbol, self.exchange), "CALX")
        return self.until(lambda: self.tick(symbol))

    def tick(self, symbol: str) -> Any:
        return self.engine.get_tick(self.vt_symbol(symbol))

    def send(
        self, symbol: str, side: Direction, offset: Offset, lots: float, price: float, kind: OrderType = OrderType.LIMIT
    ) -> str:
        return str(self.engine.send_order(OrderRequest(symbol, self.exchange, side, kind, lots, price, offset), "CALX"))

    def cancel(self, vt_orderid: str) -> None:
        self.engine.cancel_order(self.until(lambda: self.engine.get_order(vt_orderid)).create_cancel_request(), "CALX")

    def reaches(self, vt_orderid: str, status: Status) -> Any:
        self.until(lambda: (order := self.engine.get_order(vt_orderid)) and order.status is status)
        return self.engine.get_order(vt_orderid)

    def position(self, symbol: str, side: Direction) -> Any:
        return self.engine.get_position(f"CALX.{self.vt_symbol(symbol)}.{side.value}")

    def lots(self, symbol: str) -> tuple[float, float]:
        """The long and the short lots."""
        long, short = self.position(symbol, Direction.LONG), self.position(symbol, Direction.SHORT)
        return long.volume if long else 0, short.volume if short else 0

    def _on_event(self, event: Event) -> None:
        if event.type == "eTestCall":
            event.data()
        with self._changed:
            if event.type != "eTimer":
                self._events.append(event)
            self._changed.notify_all()

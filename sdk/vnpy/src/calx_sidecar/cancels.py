"""The daily budget of cancels. Chinese futures exchanges count them by account, contract and trading day."""

import json
import time
from collections import Counter
from collections.abc import Callable
from datetime import date, datetime, timedelta
from pathlib import Path

from vnpy.trader.constant import Status
from vnpy.trader.object import ContractData, OrderData

from calx_sidecar.market import SHANGHAI, timestamp_ms
from calx_sidecar.orders import replace_file
from calx_sidecar.output import Output

_COUNTING_EXCHANGES = {"SHFE", "INE", "DCE", "CZCE", "GFEX", "CFFEX"}
_RESERVE_DIVISOR = 10
# A client may spend as much as it leaves to the others, and this many times as much to close its position.
_CLOSING_SHARES = 3
# A trading day begins at 20:00, after the counters' settlement and before the night session's call.
_DAY_LEAD = timedelta(hours=4)
# 21:00 to 23:00, 09:00 to 11:30 and 13:00 to 15:00, in hours of the trading day.
_SESSIONS = ((1, 3), (13, 15.5), (17, 19))
_MIN_HOURS = 0.25
_HOUR_MS = 3_600_000
_FRIDAY = 4


def trading_day(epoch_s: float) -> date:
    """Friday's night session belongs to Monday. None precedes a holiday, so holidays need no calendar."""
    day = (datetime.fromtimestamp(epoch_s, SHANGHAI) + _DAY_LEAD).date()
    while day.weekday() > _FRIDAY:
        day += timedelta(days=1)
    return day


def _trading_ms_left(epoch_s: float) -> float:
    moment = datetime.fromtimestamp(epoch_s, SHANGHAI) + _DAY_LEAD
    hour = moment.hour + moment.minute / 60
    return _HOUR_MS * max(_MIN_HOURS, sum(max(0, end - max(start, hour)) for start, end in _SESSIONS))


class CancelBudget:
    """An order pays for its cancel before it is sent, and is refunded if it is filled or rejected.

    So a cancel is never held back, and those after a crash or of a panic have been counted already.
    """

    def __init__(
        self, limit: int | None, path: Path | None, output: Output, clock: Callable[[], float] = time.time
    ) -> None:
        """`limit` is 0 for none, and None for none with a warning. `path` keeps the counts across restarts."""
        self._limit = limit or 0
        self._should_warn = limit is None
        self._path = path
        self._output = output
        self._clock = clock
        self._day = trading_day(clock())
        # By symbol, and by symbol and client.
        self._spent = self._load()
        self._replayed: Counter[str] | None = Counter()
        self._symbols: set[str] = set()
        self._open: dict[str, str] = {}
        self._clients: dict[str, str] = {}
        self._ended: set[str] = set()
        self._unreported: set[str] = set()

    def add(self, contract: ContractData) -> None:
        if self._limit:
            self._symbols.add(contract.symbol)
        elif self._should_warn and contract.exchange.value in _COUNTING_EXCHANGES:
            self._should_warn = False
            self._output.log(
                f"warning: {contract.exchange.value} limits each day's cancels, and the sidecar has no budget for them;"
                " set cancels-per-day below your broker's limit, or to 0 if you are exempt"
            )

    def end_replay(self) -> None:
        """The venue's replay also has the cancels of another host or program, so the larger count holds."""
        self._spent |= self._replayed or Counter()
        self._replayed = None
        self._unreported.update(self._symbols)
        self.step()

    def try_spend(self, symbol: str, orders: int, is_urgent: bool) -> bool:
        """Returns whether these orders may be sent. Only urgent ones get the last tenth of the budget."""
        if symbol not in self._symbols:
            return True
        self._roll()
        if orders > (self._limit - self._spent[symbol] if is_urgent else self._left(symbol)):
            return False
        self._count(symbol, orders)
        return True

    def exceeds_share(self, symbol: str, client: str, orders: int, closes: bool) -> bool:
        """Whether these orders of a broker's client would leave too little of the budget to the others."""
        if not client or symbol not in self._symbols:
            return False
        self._roll()
        left = self._limit - self._spent[symbol] if closes else self._left(symbol)
        return self._spent[f"{symbol} {client}"] + orders > left * (_CLOSING_SHARES if closes else 1)

    def on_sent(self, symbol: str, orderid: str, client: str) -> None:
        """For each order that `try_spend` has allowed. `orderid` is empty if the gateway has not sent it."""
        if not orderid:
            self._count(symbol, -1)
        elif symbol in self._symbols:
            self._ended.discard(orderid)
            self._open[orderid] = symbol
            if client:
                self._clients[orderid] = f"{symbol} {client}"
                self._spent[self._clients[orderid]] += 1
                self._save()

    def on_order(self, data: OrderData, is_rejected: bool) -> None:
        """Takes any order of the account. With `is_rejected`, its status may be that of a cancel."""
        if data.orderid in self._ended or not self._limit:
            return
        if data.orderid not in self._open:
            if data.datetime and trading_day(timestamp_ms(data.datetime) / 1000) < self._day:
                return
            self._open[data.orderid] = data.symbol
            self._count(data.symbol, 1)
        if not data.is_active():
            del self._open[data.orderid]
            self._ended.add(data.orderid)
            share = self._clients.pop(data.orderid, "")
            if is_rejected or data.status is not Status.CANCELLED:
                if share:
                    self._spent[share] -= 1
                self._count(data.symbol, -1)

    def step(self) -> None:
        """Reports what is left where that has changed, and the time between orders at which it lasts the day."""
        self._roll()
        for symbol in sorted(self._unreported):
            left = self._left(symbol)
            gap_ms = round(_trading_ms_left(self._clock()) / max(1, left))
            self._output.send("cancels", symbol=symbol, left=left, gap=gap_ms)
        self._unreported.clear()

    def _left(self, symbol: str) -> int:
        return max(0, self._limit - self._limit // _RESERVE_DIVISOR - self._spent[symbol])

    def _roll(self) -> None:
        today = trading_day(self._clock())
        if today > self._day:
            self._day, self._spent = today, Counter([*self._open.values(), *self._clients.values()])
            self._ended.clear()
            self._unreported.update(self._symbols)
            self._save()

    def _count(self, symbol: str, orders: int) -> None:
        if self._replayed is not None:
            self._replayed[symbol] += orders
        elif symbol in self._symbols:
            self._spent[symbol] += orders
            self._unreported.add(symbol)
            self._save()

    def _load(self) -> Counter[str]:
        """A bad file must not stop a sidecar, which may have orders to cancel."""
        try:
            saved = json.loads(self._path.read_bytes()) if self._path else {}
            return Counter({symbol: int(count) for symbol, count in saved.get(self._day.isoformat(), {}).items()})
        except FileNotFoundError:
            pass
        except (OSError, ValueError, TypeError, AttributeError, OverflowError):
            self._output.log(f"{self._path} cannot be read, so only the cancels that the venue replays are counted")
        return Counter()

    def _save(self) -> None:
        try:
            if self._path and self._symbols:
                replace_file(self._path, [json.dumps({self._day.isoformat(): self._spent}).encode()])
        except OSError as error:
            self._output.log(f"the count of cancels cannot be saved: {error}")

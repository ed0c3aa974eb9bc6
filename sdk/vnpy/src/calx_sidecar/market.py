"""vn.py's contracts and ticks as messages. Prices are in millionths, and times in milliseconds since 1970."""

import re
from datetime import datetime, time, timedelta, timezone
from typing import Any

from vnpy.trader.constant import OptionType, Product
from vnpy.trader.object import ContractData, TickData

MICROS = 1_000_000

# CTP marks an empty field with the largest float, and not every gateway removes it.
_MAX_VALUE = 9e12
_LEVELS = 5
SHANGHAI = timezone(timedelta(hours=8))
_CLOSE = time(15)
_MID_MONTH = 15
_DECADE = 10
_MONTHS = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"]


def micros(value: float | None) -> int:
    """0 for a missing value, a sentinel or NaN."""
    return round(value * MICROS) if value and abs(value) < _MAX_VALUE else 0


def product(contract: ContractData) -> str:
    """`H100` of `H100-31DEC26`, and `rb` of `rb2705`. An option has its future's product."""
    symbol = _underlying(contract) or contract.symbol
    return symbol.partition("-")[0] if "-" in symbol else symbol.rstrip("0123456789")


def misfit(contract: ContractData) -> str:
    """Why a contract cannot be traded in whole lots and ticks, or an empty text."""
    if micros(contract.pricetick) <= 0 or abs(contract.pricetick * MICROS - micros(contract.pricetick)) > 1 / MICROS:
        return f"its tick is {contract.pricetick}"
    if contract.size < 1 or contract.size % 1 or contract.min_volume % 1:
        return "its size or minimum volume is not whole"
    if contract.product is Product.OPTION and not (
        contract.option_underlying and contract.option_type and contract.option_expiry and contract.option_strike
    ):
        return "its underlying, type, expiry or strike is missing"
    return ""


def contract_fields(contract: ContractData, this_year: int) -> dict[str, Any]:
    expiry = contract.option_expiry or _last_day(contract.symbol, this_year)
    if expiry and expiry.tzinfo is None and expiry.time() == time():
        expiry = datetime.combine(expiry.date(), _CLOSE)
    return {
        "symbol": contract.symbol,
        "product": product(contract),
        "tick": micros(contract.pricetick),
        "size": int(contract.size),
        "expiry": timestamp_ms(expiry),
        "underlying": _underlying(contract),
        "strike": micros(contract.option_strike),
        "call": contract.option_type is OptionType.CALL,
        "base_tick": micros((contract.extra or {}).get("base_tick_size")),
    }


def tick_fields(tick: TickData) -> dict[str, Any]:
    """vn.py has no fields for a mark, a halt or an average. A gateway may put them into `extra`, as Calx's does."""
    extra = tick.extra or {}
    time_ms = timestamp_ms(tick.datetime) + extra.get("calendar_shift_ms", 0)
    fields = {
        "symbol": tick.symbol,
        # CTP's gateway gives Dalian's ticks today's date, also last night's, which a morning's login brings.
        "time": time_ms if has_venue_state(tick) else min(time_ms, timestamp_ms(datetime.now(timezone.utc))),
        "bids": _levels(tick, "bid"),
        "asks": _levels(tick, "ask"),
        "last": micros(tick.last_price),
        "close": micros(tick.pre_close),
        "mark": micros(extra.get("mark_price")),
        "volume": micros(tick.volume) // MICROS,
        "open": bool(extra.get("is_open", True)),
    }
    if "variance_years" in extra:
        fields |= {"fixed": micros(extra.get("fixed_part")), "variance": float(extra["variance_years"])}
    return fields


def has_venue_state(tick: TickData) -> bool:
    """Whether its gateway says when the market is open, and keeps the venue's own clock."""
    return "is_open" in (tick.extra or {})


def timestamp_ms(moment: datetime | None) -> int:
    """0 for none. A time without a zone is Shanghai's."""
    return round(moment.replace(tzinfo=moment.tzinfo or SHANGHAI).timestamp() * 1000) if moment else 0


def _levels(tick: TickData, side: str) -> list[list[int]]:
    levels = [
        [micros(getattr(tick, f"{side}_price_{level}")), micros(getattr(tick, f"{side}_volume_{level}")) // MICROS]
        for level in range(1, _LEVELS + 1)
    ]
    return [[price, lots] for price, lots in levels if price and lots > 0]


def _underlying(contract: ContractData) -> str:
    symbol = contract.option_underlying if contract.product is Product.OPTION else ""
    return str(symbol or "").removesuffix("." + contract.exchange.value)


def _last_day(symbol: str, this_year: int) -> datetime | None:
    """vn.py has no expiry for a future. A symbol that names only a month gives its middle."""
    try:
        if dated := re.search(r"-(\d{1,2})([A-Z]{3})(\d{2})$", symbol):
            day, month, year = int(dated[1]), _MONTHS.index(dated[2]) + 1, 2000 + int(dated[3])
            return datetime.combine(datetime(year, month, day, tzinfo=timezone.utc), time(23, 59, 59), timezone.utc)
        if monthly := re.fullmatch(r"[A-Za-z]+(\d{1,2})(\d{2})", symbol):
            # Zhengzhou writes one digit of the year.
            first = this_year - 1
            year = 2000 + int(monthly[1]) if len(monthly[1]) > 1 else first + (int(monthly[1]) - first) % _DECADE
            return datetime(year, int(monthly[2]), _MID_MONTH, _CLOSE.hour, tzinfo=SHANGHAI)
    except ValueError:
        pass
    return None

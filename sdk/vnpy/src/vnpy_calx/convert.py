"""Between the API's objects and vn.py's."""

from collections.abc import Mapping
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from typing import Any

from vnpy.trader.constant import Direction, Exchange, Interval, Offset, OptionType, OrderType, Product, Status
from vnpy.trader.object import (
    AccountData,
    BarData,
    ContractData,
    HistoryRequest,
    OrderData,
    OrderRequest,
    PositionData,
    TickData,
    TradeData,
)

Json = Mapping[str, Any]

EXCHANGE = Exchange.GLOBAL
RESOLUTIONS = {Interval.MINUTE: "1", Interval.HOUR: "60", Interval.DAILY: "1D"}
_BAR_LENGTHS = {
    Interval.MINUTE: timedelta(minutes=1),
    Interval.HOUR: timedelta(hours=1),
    Interval.DAILY: timedelta(days=1),
}
_LEVELS = 5
_PRICE_DIGITS = 6
_DIRECTIONS = {"buy": Direction.LONG, "sell": Direction.SHORT}
_OFFSETS = {
    "open": Offset.OPEN,
    "close": Offset.CLOSE,
    "close_today": Offset.CLOSETODAY,
    "close_yesterday": Offset.CLOSEYESTERDAY,
}
_EFFECTS = {offset: effect for effect, offset in _OFFSETS.items()}
_TIMES_IN_FORCE = {
    OrderType.LIMIT: "good_til_day",
    OrderType.FAK: "immediate_or_cancel",
    OrderType.FOK: "fill_or_kill",
    OrderType.MARKET: "immediate_or_cancel",
}
_CLOSED = {"filled": Status.ALLTRADED, "cancelled": Status.CANCELLED, "rejected": Status.REJECTED}


def order_params(request: OrderRequest, orderid: str) -> dict[str, Any]:
    """The parameters of `private/buy` or `private/sell`. Raises `ValueError` for an order that Calx cannot take."""
    if request.type not in _TIMES_IN_FORCE or request.direction not in _DIRECTIONS.values():
        raise ValueError("the order must be a long or short LIMIT, MARKET, FAK or FOK order")
    if not float(request.volume).is_integer():
        raise ValueError(f"the volume must be whole lots, not {request.volume}")
    params = {
        "instrument_name": request.symbol,
        "amount": int(request.volume),
        "type": "market" if request.type is OrderType.MARKET else "limit",
        "time_in_force": _TIMES_IN_FORCE[request.type],
        "client_order_id": orderid,
    }
    if request.type is not OrderType.MARKET or request.price:
        # This removes the noise of a float. The venue still rejects a price between two ticks.
        params["price"] = Decimal(f"{request.price:.{_PRICE_DIGITS}f}")
    if request.offset in _EFFECTS:
        params["position_effect"] = _EFFECTS[request.offset]
    return params


def contract(gateway: str, instrument: Json, exchange: Exchange = EXCHANGE) -> ContractData:
    is_option = "strike" in instrument
    data = ContractData(
        gateway_name=gateway,
        symbol=instrument["instrument_name"],
        exchange=exchange,
        name=instrument["instrument_name"],
        product=Product.OPTION if is_option else Product.SPREAD if "legs" in instrument else Product.FUTURES,
        size=instrument["contract_size"],
        pricetick=float(instrument["tick_size"]),
        min_volume=instrument["min_trade_amount"],
        max_volume=instrument.get("max_trade_amount"),
        history_data=True,
    )
    if "base_tick_size" in instrument:
        data.extra = {"base_tick_size": float(instrument["base_tick_size"])}
    if is_option:
        data.option_strike = float(instrument["strike"])
        data.option_index = str(instrument["strike"])
        data.option_type = OptionType.CALL if instrument["option_type"] == "call" else OptionType.PUT
        data.option_listed = _date(instrument["creation_timestamp"])
        data.option_expiry = _date(instrument["expiration_timestamp"])
        # OptionMaster finds an SHFE portfolio's futures by this suffix.
        data.option_portfolio = instrument["base_currency"] + ("_o" if exchange is Exchange.SHFE else "")
        data.option_underlying = instrument.get("exercised_into", data.symbol.rsplit("-", 2)[0])
    return data


def tick(gateway: str, ticker: Json, book: Json, exchange: Exchange = EXCHANGE) -> TickData:
    day, limits = ticker["business_day"], ticker["daily_limits"] or {}
    data = TickData(
        gateway_name=gateway,
        symbol=ticker["instrument_name"],
        exchange=exchange,
        name=ticker["instrument_name"],
        datetime=_time(max(ticker["timestamp"], book["timestamp"])),
        volume=day["volume"],
        turnover=float(day.get("turnover", 0)),
        open_interest=ticker["open_interest"],
        last_price=float(_last_price(ticker)),
        limit_up=float(min(_known(limits.get("highest"), ticker["max_price"]), default=0)),
        limit_down=float(max(_known(limits.get("lowest"), ticker["min_price"]), default=0)),
        open_price=float(day["open"] or 0),
        high_price=float(day["high"] or 0),
        low_price=float(day["low"] or 0),
        pre_close=float(ticker["settlement_price"] or 0),
    )
    data.extra = {"mark_price": float(ticker["mark_price"]), "is_open": ticker["state"] == "open"}
    data.extra |= {name: float(ticker[name]) for name in ("fixed_part", "variance_years") if name in ticker}
    for side in ("bid", "ask"):
        for level, (price, lots) in enumerate(book[side + "s"][:_LEVELS], start=1):
            setattr(data, f"{side}_price_{level}", float(price))
            setattr(data, f"{side}_volume_{level}", float(lots))
    return data


def _last_price(ticker: Json) -> Decimal:
    """vn.py triggers stops by it, so it must be near the market even before the business date's first trade."""
    if ticker["business_day"]["volume"] and ticker["last_price"] is not None:
        return Decimal(ticker["last_price"])
    not_below_bid = max(_known(ticker["mark_price"], ticker["best_bid_price"]))
    return min(_known(not_below_bid, ticker["best_ask_price"]))


def bars(gateway: str, request: HistoryRequest, candles: Json, now_ms: int) -> list[BarData]:
    """The finished candles. vn.py builds the present one from ticks, and would otherwise have it twice."""
    interval = request.interval or Interval.MINUTE
    return [
        BarData(
            gateway_name=gateway,
            symbol=request.symbol,
            exchange=request.exchange,
            datetime=_time(start_ms),
            interval=interval,
            volume=candles["volume"][i],
            turnover=float(candles["cost"][i]),
            open_price=float(candles["open"][i]),
            high_price=float(candles["high"][i]),
            low_price=float(candles["low"][i]),
            close_price=float(candles["close"][i]),
        )
        for i, start_ms in enumerate(candles["ticks"])
        if _time(start_ms) + _BAR_LENGTHS[interval] <= _time(now_ms)
    ]


def order(gateway: str, source: Json, orderid: str, exchange: Exchange = EXCHANGE) -> OrderData:
    working = Status.PARTTRADED if source["filled_amount"] else Status.NOTTRADED
    kinds = (kind for kind, code in _TIMES_IN_FORCE.items() if code == source["time_in_force"])
    return OrderData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=exchange,
        orderid=orderid,
        type=OrderType.MARKET if source["order_type"] == "market" else next(kinds, OrderType.LIMIT),
        direction=_DIRECTIONS[source["direction"]],
        offset=_OFFSETS.get(source.get("position_effect", "close" if source["reduce_only"] else ""), Offset.NONE),
        price=float(source["price"]),
        volume=source["amount"],
        traded=source["filled_amount"],
        status=_CLOSED.get(source["order_state"], working),
        datetime=_time(source["creation_timestamp"]),
    )


def trade(gateway: str, source: Json, of_order: OrderData | None, exchange: Exchange = EXCHANGE) -> TradeData:
    return TradeData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=exchange,
        orderid=of_order.orderid if of_order else source["order_id"],
        # Both sides of a trade with oneself have the same id.
        tradeid=f"{source['trade_id']}-{source['direction']}",
        direction=_DIRECTIONS[source["direction"]],
        offset=of_order.offset if of_order else Offset.NONE,
        price=float(source["price"]),
        volume=source["amount"],
        datetime=_time(source["timestamp"]),
    )


def position(gateway: str, source: Json, exchange: Exchange = EXCHANGE) -> PositionData:
    """The net position."""
    return PositionData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=exchange,
        direction=Direction.LONG if source["size"] > 0 else Direction.SHORT,
        volume=abs(source["size"]),
        yd_volume=abs(source["size"] - source["today_size"]),
        price=float(source["average_entry_price"]),
        pnl=float(source["floating_profit_loss"]),
    )


def positions(gateway: str, source: Json, exchange: Exchange = EXCHANGE) -> list[PositionData]:
    """The sides that have lots: at most one, unless the account keeps long and short lots apart."""
    if "sides" not in source:
        return [position(gateway, source, exchange)] if source["size"] else []
    return [
        PositionData(
            gateway_name=gateway,
            symbol=source["instrument_name"],
            exchange=exchange,
            direction=_DIRECTIONS[side["direction"]],
            volume=side["size"],
            yd_volume=side["size"] - side["today_size"],
            price=float(side["average_entry_price"]),
            pnl=float(side["profit_loss_since_entry"]),
        )
        for side in source["sides"]
        if side["size"]
    ]


def closing_lots(held: PositionData, working: list[OrderData]) -> float:
    """The part of a position that working orders would close, which vn.py calls frozen."""
    lots = sum(
        order.volume - order.traded
        for order in working
        if order.symbol == held.symbol
        and order.direction is not held.direction
        and order.offset not in (Offset.NONE, Offset.OPEN)
    )
    return float(min(lots, held.volume))


def account(gateway: str, summary: Json) -> AccountData:
    """One for each currency. vn.py shows the balance less what is frozen as available."""
    return AccountData(
        gateway_name=gateway,
        accountid=summary["currency"],
        balance=float(summary["equity"]),
        frozen=float(summary["equity"] - summary["available_funds"]),
    )


def _known(*prices: Decimal | None) -> list[Decimal]:
    return [price for price in prices if price is not None]


def timestamp_ms(time: datetime) -> int:
    """A time without a zone is local, as elsewhere in vn.py."""
    return round(time.timestamp() * 1000)


def _date(timestamp_ms: int) -> datetime:
    """Midnight without a zone, as CTP's gateway gives it. OptionMaster fails on a time with a zone."""
    return datetime.combine(datetime.fromtimestamp(timestamp_ms / 1000, timezone.utc), datetime.min.time())


def _time(timestamp_ms: int) -> datetime:
    return datetime.fromtimestamp(timestamp_ms / 1000).astimezone()

"""Between the API's objects and vn.py's."""

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any

from vnpy.trader.constant import Direction, Exchange, Offset, OptionType, OrderType, Product, Status
from vnpy.trader.object import AccountData, ContractData, OrderData, OrderRequest, PositionData, TickData, TradeData

Json = Mapping[str, Any]

EXCHANGE = Exchange.GLOBAL
_LEVELS = 5
_PRICE_DIGITS = 6
_DIRECTIONS = {"buy": Direction.LONG, "sell": Direction.SHORT}
_OFFSETS = {"open": Offset.OPEN, "close": Offset.CLOSE, "close_today": Offset.CLOSETODAY}
# A close takes the oldest lots first, so it also serves for yesterday's.
_EFFECTS = {offset: effect for effect, offset in _OFFSETS.items()} | {Offset.CLOSEYESTERDAY: "close"}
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
    if request.type is not OrderType.MARKET:
        # This removes the noise of a float. The venue still rejects a price between two ticks.
        params["price"] = Decimal(f"{request.price:.{_PRICE_DIGITS}f}")
    if request.offset in _EFFECTS:
        params["position_effect"] = _EFFECTS[request.offset]
    return params


def contract(gateway: str, instrument: Json) -> ContractData:
    is_option = "strike" in instrument
    data = ContractData(
        gateway_name=gateway,
        symbol=instrument["instrument_name"],
        exchange=EXCHANGE,
        name=instrument["instrument_name"],
        product=Product.OPTION if is_option else Product.SPREAD if "legs" in instrument else Product.FUTURES,
        size=instrument["contract_size"],
        pricetick=float(instrument["tick_size"]),
        min_volume=instrument["min_trade_amount"],
        max_volume=instrument.get("max_trade_amount"),
    )
    if is_option:
        data.option_strike = float(instrument["strike"])
        data.option_index = str(instrument["strike"])
        data.option_type = OptionType.CALL if instrument["option_type"] == "call" else OptionType.PUT
        data.option_expiry = _time(instrument["expiration_timestamp"])
        data.option_portfolio = instrument["base_currency"]
        data.option_underlying = instrument.get("exercised_into", data.symbol.rsplit("-", 2)[0])
    return data


def tick(gateway: str, ticker: Json, book: Json) -> TickData:
    day, limits = ticker["business_day"], ticker["daily_limits"] or {}
    data = TickData(
        gateway_name=gateway,
        symbol=ticker["instrument_name"],
        exchange=EXCHANGE,
        name=ticker["instrument_name"],
        datetime=_time(max(ticker["timestamp"], book["timestamp"])),
        volume=day["volume"],
        open_interest=ticker["open_interest"],
        last_price=float(ticker["last_price"] or 0),
        limit_up=float(min(_known(limits.get("highest"), ticker["max_price"]), default=0)),
        limit_down=float(max(_known(limits.get("lowest"), ticker["min_price"]), default=0)),
        open_price=float(day["open"] or 0),
        high_price=float(day["high"] or 0),
        low_price=float(day["low"] or 0),
        pre_close=float(ticker["settlement_price"] or 0),
    )
    for side in ("bid", "ask"):
        for level, (price, lots) in enumerate(book[side + "s"][:_LEVELS], start=1):
            setattr(data, f"{side}_price_{level}", float(price))
            setattr(data, f"{side}_volume_{level}", float(lots))
    return data


def order(gateway: str, source: Json, orderid: str) -> OrderData:
    working = Status.PARTTRADED if source["filled_amount"] else Status.NOTTRADED
    kinds = (kind for kind, code in _TIMES_IN_FORCE.items() if code == source["time_in_force"])
    return OrderData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=EXCHANGE,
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


def trade(gateway: str, source: Json, of_order: OrderData | None) -> TradeData:
    return TradeData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=EXCHANGE,
        orderid=of_order.orderid if of_order else source["order_id"],
        # Both sides of a trade with oneself have the same id.
        tradeid=f"{source['trade_id']}-{source['direction']}",
        direction=_DIRECTIONS[source["direction"]],
        offset=of_order.offset if of_order else Offset.NONE,
        price=float(source["price"]),
        volume=source["amount"],
        datetime=_time(source["timestamp"]),
    )


def position(gateway: str, source: Json) -> PositionData:
    return PositionData(
        gateway_name=gateway,
        symbol=source["instrument_name"],
        exchange=EXCHANGE,
        direction=Direction.LONG if source["size"] > 0 else Direction.SHORT,
        volume=abs(source["size"]),
        yd_volume=abs(source["size"] - source["today_size"]),
        price=float(source["average_entry_price"]),
        pnl=float(source["floating_profit_loss"]),
    )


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


def _time(timestamp_ms: int) -> datetime:
    return datetime.fromtimestamp(timestamp_ms / 1000).astimezone()

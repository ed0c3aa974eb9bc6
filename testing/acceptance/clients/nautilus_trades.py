"""Drives a gateway with the HTTP and WebSocket clients of NautilusTrader's Deribit adapter.

Usage: nautilus_trades.py URL CLIENT_ID SECRET. The account must have neither orders nor positions.

The adapter's Python execution client ignores `base_url_ws` and always connects to Deribit, so it is not used here.
These are the calls that it makes.
"""

import asyncio
import sys
from typing import Any

from nautilus_trader.core import nautilus_pyo3 as nautilus

ACCOUNT = nautilus.AccountId("DERIBIT-001")
FUTURE = nautilus.InstrumentId.from_str("H100-31DEC26.DERIBIT")
OWNER = {"trader_id": nautilus.TraderId("T-001"), "strategy_id": nautilus.StrategyId("S-001"), "instrument_id": FUTURE}


async def life(events: asyncio.Queue[Any], order: Any, last_kind: str) -> list[dict[str, Any]]:
    """An order's next events, up to the first of a kind."""
    seen: list[dict[str, Any]] = []
    while not seen or seen[-1]["type"] != last_kind:
        event = await asyncio.wait_for(events.get(), 30)
        fields = event.to_dict() if type(event).__name__.startswith("Order") else {}
        if fields.get("client_order_id") == str(order):
            seen.append(fields)
    return seen


async def check_sequences(socket: Any, events: asyncio.Queue[Any]) -> None:
    """An order grows before it fills, and fills before it ends. Nine lots are offered at 2.51."""
    buy, limit, lots = nautilus.OrderSide.BUY, nautilus.OrderType.LIMIT, nautilus.Quantity.from_int
    low, offer = nautilus.Price.from_str("2.40"), nautilus.Price.from_str("2.51")
    edited, partial = nautilus.ClientOrderId("O-3"), nautilus.ClientOrderId("O-4")

    await socket.submit_order(buy, lots(2), limit, edited, price=low, time_in_force=nautilus.TimeInForce.GTC, **OWNER)
    (accepted,) = await life(events, edited, "OrderAccepted")
    await socket.modify_order(accepted["venue_order_id"], lots(5), offer, edited, **OWNER)
    seen = await life(events, edited, "OrderFilled")
    assert [each["type"] for each in seen] == ["OrderUpdated", "OrderFilled"], seen
    assert float(seen[0]["quantity"]) == float(seen[1]["last_qty"]) == 5, seen

    immediate = nautilus.TimeInForce.IOC
    await socket.submit_order(buy, lots(6), limit, partial, price=offer, time_in_force=immediate, **OWNER)
    seen = await life(events, partial, "OrderCanceled")
    assert seen[0]["type"] == "OrderAccepted", seen
    # The adapter can report a taker's fill twice, from the answer and from the channel.
    fills = {each["trade_id"]: float(each["last_qty"]) for each in seen if each["type"] == "OrderFilled"}
    assert list(fills.values()) == [4], seen


async def main(url: str, client_id: str, secret: str) -> None:
    http = nautilus.DeribitHttpClient(api_key=client_id, api_secret=secret, base_url=url + "/api/v2")
    instruments = await http.request_instruments(nautilus.DeribitCurrency.ANY, None)
    assert {type(each).__name__ for each in instruments} == {"CryptoFuture", "CryptoOption", "CryptoFuturesSpread"}
    http.cache_instruments(instruments)
    assert (await http.request_book_snapshot(FUTURE)).best_bid_price() == nautilus.Price.from_str("2.49")
    assert (await http.request_account_state(ACCOUNT)).balances

    events: asyncio.Queue[Any] = asyncio.Queue()

    async def expect(kind: str) -> Any:
        while type(event := await asyncio.wait_for(events.get(), 30)).__name__ != kind:
            print("skipped", event)
        return event

    socket = nautilus.DeribitWebSocketClient(url.replace("http", "ws") + "/ws/api/v2", client_id, secret)
    socket.set_account_id(ACCOUNT)
    await socket.connect(asyncio.get_running_loop(), instruments, events.put_nowait)
    await socket.authenticate_session("nautilus-execution")
    await socket.subscribe_user_orders()
    await socket.subscribe_user_trades()
    await socket.subscribe_user_portfolio()
    await expect("AccountState")
    for subscribe in (socket.subscribe_book, socket.subscribe_quotes):
        await subscribe(FUTURE)
        await expect("PyCapsule")

    buy, one, resting = nautilus.OrderSide.BUY, nautilus.Quantity.from_int(1), nautilus.ClientOrderId("O-1")
    terms = OWNER | {"time_in_force": nautilus.TimeInForce.GTC}
    await socket.submit_order(
        buy, one, nautilus.OrderType.LIMIT, resting, price=nautilus.Price.from_str("2.40"), **terms
    )
    order_id = (await expect("OrderAccepted")).to_dict()["venue_order_id"]
    await socket.modify_order(order_id, one, nautilus.Price.from_str("2.41"), resting, **OWNER)
    await expect("OrderUpdated")
    assert len(await http.request_order_status_reports(ACCOUNT)) == 1
    await socket.cancel_order(order_id, resting, **OWNER)
    await expect("OrderCanceled")

    await socket.submit_order(buy, one, nautilus.OrderType.MARKET, nautilus.ClientOrderId("O-2"), **terms)
    await expect("OrderFilled")
    assert [each.quantity for each in await http.request_position_status_reports(ACCOUNT)] == [one]
    assert len(await http.request_fill_reports(ACCOUNT, FUTURE)) == 1
    assert len(await http.request_order_status_reports(ACCOUNT, FUTURE, open_only=False)) == 2
    assert len(await http.request_trades(FUTURE)) == 1
    await check_sequences(socket, events)
    await socket.close()


guard = nautilus.init_logging(nautilus.TraderId("T-001"), nautilus.UUID4(), nautilus.LogLevel.WARNING)
asyncio.run(main(*sys.argv[1:]))

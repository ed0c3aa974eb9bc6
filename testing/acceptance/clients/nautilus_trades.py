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
    await socket.close()


guard = nautilus.init_logging(nautilus.TraderId("T-001"), nautilus.UUID4(), nautilus.LogLevel.WARNING)
asyncio.run(main(*sys.argv[1:]))

"""Drives a gateway with the Deribit class of CCXT for Python, told only where it is and which key to use.

Usage: ccxt_trades.py URL CLIENT_ID SECRET AMOUNT_OF_A_LOT. The account must have neither orders nor positions.
"""

import asyncio
import sys

import ccxt.pro

SYMBOL = "H100/USD:USD-261231"


async def main(url: str, client_id: str, secret: str, lot: int) -> None:
    exchange = ccxt.pro.deribit({"apiKey": client_id, "secret": secret, "enableRateLimit": False})
    exchange.urls["api"] = {"rest": url, "ws": url.replace("http", "ws") + "/ws/api/v2"}
    try:
        assert (await exchange.load_markets())[SYMBOL]["contractSize"] == 730
        assert (await exchange.fetch_order_book(SYMBOL))["bids"][0][0] == 2.49
        assert (await exchange.watch_order_book(SYMBOL))["asks"][0][0] == 2.51
        assert (await exchange.watch_ticker(SYMBOL))["bid"] == 2.49

        # CCXT does not say when a subscription has begun, so the order is changed until the stream shows it.
        order = await exchange.create_order(SYMBOL, "limit", "buy", 2 * lot, 2.40)
        streamed = asyncio.ensure_future(exchange.watch_orders(SYMBOL))
        lots = 2
        while not streamed.done():
            lots = 5 - lots
            await exchange.edit_order(order["id"], SYMBOL, "limit", "buy", lots * lot, 2.41)
        assert streamed.result()[-1]["amount"] in (2 * lot, 3 * lot)
        assert [each["price"] for each in await exchange.fetch_open_orders(SYMBOL)] == [2.41]
        assert (await exchange.cancel_order(order["id"]))["status"] == "canceled"

        bought = await exchange.create_order(SYMBOL, "market", "buy", lot)
        assert (bought["filled"], bought["average"]) == (lot, 2.51)
        position = await exchange.fetch_position(SYMBOL)
        assert (position["side"], position["initialMargin"]) == ("long", 219), position
        assert (await exchange.fetch_balance({"code": "USD"}))["USD"]["used"] == 219
        assert bought["id"] in [each["order"] for each in await exchange.fetch_my_trades(SYMBOL)]
        await exchange.create_order(SYMBOL, "market", "sell", lot)
    finally:
        await exchange.close()


asyncio.run(asyncio.wait_for(main(sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4])), 120))

"""Moves a position to a later month with one calendar spread order, so that neither leg trades alone.

Usage: roll_position.py NEAR FAR, with CALX_URL, CLIENT_ID and CLIENT_SECRET in the environment.
"""

import asyncio
import os
import sys

import calx
from calx.api import exchange


async def roll(near: str, far: str) -> None:
    async with calx.AsyncClient(os.environ["CALX_URL"], os.environ["CLIENT_ID"], os.environ["CLIENT_SECRET"]) as client:
        position, combos = await asyncio.gather(
            client.send(exchange.get_position(instrument_name=near)), client.send(exchange.get_combos())
        )
        spreads = [each["id"] for each in combos if [leg["instrument_name"] for leg in each["legs"]] == [near, far]]
        if not spreads or position["size"] == 0:
            sys.exit(f"there is no position in {near}, or no spread from it to {far}")

        # Buying the spread buys the near month and sells the far one.
        ticker = await client.ticker(spreads[0])
        is_short = position["size"] < 0
        # Orders in the two months imply a price too, even if the spread's own book is empty.
        asks = [each for each in (ticker["best_ask_price"], ticker.get("implied_ask_price")) if each is not None]
        bids = [each for each in (ticker["best_bid_price"], ticker.get("implied_bid_price")) if each is not None]
        enter, price = (client.buy, min(asks, default=None)) if is_short else (client.sell, max(bids, default=None))
        if price is None:
            sys.exit(f"{spreads[0]} is not quoted")
        order = (await enter(spreads[0], abs(position["size"]), price, time_in_force="immediate_or_cancel"))["order"]
        print(f"rolled {order['filled_amount']} of {order['amount']} lots at a spread of {order['average_price']}")


if __name__ == "__main__":
    asyncio.run(roll(sys.argv[1], sys.argv[2]))

"""The base of the tests that run against the venue that VnpyGatewayTest starts."""

import os
import unittest
import urllib.request

import calx
from desk import Desk
from line import Line

URL, KEY, SECRET = (os.environ[name] for name in ("CALX_URL", "CLIENT_ID", "CLIENT_SECRET"))
#: The maker quotes December at 2.49 and 2.51. January has a mark of 2.50 and no orders.
DECEMBER, JANUARY = "H100-31DEC26", "H100-29JAN27"


def act(action: str) -> None:
    """Has the test venue do something."""
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{os.environ['CONTROL_URL']}/{action}").close()


class VenueCase(unittest.TestCase):
    """vn.py is behind a line. `trader` is its account without the line, and `maker` another account."""

    def setUp(self) -> None:
        self.line = Line(URL)
        self.addCleanup(self.line.close)
        self.trader, self.maker = calx.Client(URL, KEY, SECRET), calx.Client(URL, "maker-key", SECRET)
        self.addCleanup(self.trader.close)
        self.addCleanup(self.maker.close)
        self.addCleanup(self.flatten)
        self.quote()

    def quote(self) -> None:
        self.maker.cancel_all()
        self.maker.buy(DECEMBER, 10, "2.49")
        self.maker.sell(DECEMBER, 10, "2.51")

    def new_desk(self, **setting: str) -> Desk:
        desk = Desk({"url": self.line.url, "client_id": KEY, "client_secret": SECRET} | setting)
        self.addCleanup(desk.close)
        return desk

    def open_desk(self, **setting: str) -> Desk:
        desk = self.new_desk(**setting)
        desk.connect()
        return desk

    def flatten(self) -> None:
        """Leaves the venue as the next test expects it."""
        self.trader.cancel_all()
        self.maker.cancel_all()
        for position in self.trader.positions():
            name, price, net_lots = position["instrument_name"], position["mark_price"], position["size"]
            long, short = [side["size"] for side in position.get("sides", [])] or [net_lots, -net_lots]
            if long > 0:
                self.maker.buy(name, long, price)
                self.trader.sell(name, long, price, position_effect="close")
            if short > 0:
                self.maker.sell(name, short, price)
                self.trader.buy(name, short, price, position_effect="close")
        self.trader.call("private/set_position_mode", mode="net")

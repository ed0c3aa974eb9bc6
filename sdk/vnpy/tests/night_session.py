"""Two opposite CTA strategies share an account through a night session, an outage and an expiry.

Meanwhile `calx maker` quotes options through the sidecar, on the same line. The strategies are vn.py's own
DoubleMaStrategy, one with its windows swapped. They act on real minutes, so the story takes about eight.

Usage: night_session.py NEW_FOLDER, with Calx built, and a Python that has vnpy_ctastrategy and vnpy_sqlite.
"""

import contextlib
import json
import os
import secrets
import sys
import time
import unittest
import urllib.request
from collections import Counter
from datetime import datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

from china_venue import DEPOSIT, LAST_DAY, ROOT, TIMEOUT_S, ChinaVenue, until
from line import Line

FUTURE = "H800-31MAR27"
DESK, MAKER, MARKET, CUSTOMER = 1, 2, 3, 4
OUTAGE_S = 40
MINUTE_S = 60
SWING = Decimal("0.02")
QUOTE_LOTS = 10
WARM_UP_BARS = 102
MICROS = 1_000_000
check = unittest.TestCase()
check.maxDiff = None


class Story:
    """`market` quotes the future and `customer` takes prices; both bypass the line."""

    def __init__(self, folder: Path, stack: contextlib.ExitStack) -> None:
        import calx

        self.stack = stack
        self.venue = ChinaVenue(folder, stack)
        names = {DESK: "desk", MAKER: "maker", MARKET: "market", CUSTOMER: "customer"}
        self.keys = {number: self.venue.open_account(number, name) for number, name in names.items()}
        self.clients = {n: stack.enter_context(calx.Client(self.venue.url, *key)) for n, key in self.keys.items()}
        self.market, self.customer = self.clients[MARKET], self.clients[CUSTOMER]
        self.line = Line(self.venue.url)
        self.token = secrets.token_hex(16)
        self.skip_to(f"{LAST_DAY - timedelta(days=1)}T13:00:05Z")
        until("the night session is open", lambda: self.market.ticker(FUTURE)["state"] == "open")
        check.assertEqual({str(LAST_DAY)}, set(self.market.call("public/calx.get_venue")["business_dates"].values()))
        middle = round(self.market.ticker(FUTURE)["mark_price"], 2)
        self.low, self.high = middle - SWING, middle + SWING

    def skip_to(self, venue_time: str) -> None:
        self.venue.operate("clock", "--set", venue_time)

    def setting(self, account: int) -> dict[str, str]:
        return {"url": self.line.url, "client_id": self.keys[account][0], "client_secret": self.keys[account][1]}

    def start_maker(self) -> None:
        (self.venue.folder / "connect.json").write_text(json.dumps(self.setting(MAKER)))
        (self.venue.folder / "maker.conf").write_text(f"""
            venue {{
              type = vnpy, python = "{sys.executable}", gateway = vnpy_calx.CalxGateway, settings = connect.json
              rate-limit {{ per-second = 50 }}
            }}
            products = [H800], lots = 2, pace = 1s, tick-pace = 1s, recordings = recordings, ops = "127.0.0.1:0"
            page {{ address = "127.0.0.1:{self.venue.spare_port}", token = "{self.token}" }}
        """)
        self.venue.run("maker", "--config", "maker.conf")

    def maker_offers(self) -> list[Any]:
        """Its offers of the expiring calls, the lowest strike first."""
        self.venue.log("maker")
        orders = [each for each in self.clients[MAKER].open_orders() if each["direction"] == "sell"]
        calls = [
            each for each in orders if each["instrument_name"].startswith(FUTURE) and each["instrument_name"][-1] == "C"
        ]
        return sorted(calls, key=lambda each: -each["price"])

    def buy_a_call(self) -> None:
        def buy() -> Any:
            offers = self.maker_offers()
            terms = {"time_in_force": "immediate_or_cancel"}
            return offers and self.customer.buy(offers[0]["instrument_name"], 1, offers[0]["price"], **terms)["trades"]

        until("the customer has bought a call from the maker", buy)

    def maker_view(self) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{self.venue.spare_port}/api/desk")
        request.add_header("Authorization", f"Bearer {self.token}")
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return json.load(answer)[0]

    def maker_lots(self) -> dict[tuple[float, bool] | None, int] | None:
        """By strike and whether it is a call; the future is None."""
        desk = self.maker_view()["desk"]
        if desk is None:
            return None
        lots: Counter[tuple[float, bool] | None] = Counter()
        for month in desk["months"]:
            lots[None] += month["lots"]
            lots.update({(each["strike"], each["call"]): each["lots"] for each in month["options"]})
        return {key: held for key, held in lots.items() if held}

    def start_strategies(self) -> None:
        """The contract has never traded, so vn.py warms them up on the simulated bars of its database."""
        from desk import Desk
        from vnpy.trader.constant import Exchange, Interval
        from vnpy.trader.object import BarData

        self.desk = Desk(self.setting(DESK))
        self.stack.callback(self.desk.close)
        self.desk.connect()
        now = datetime.now().astimezone().replace(second=0, microsecond=0)
        bars = [
            BarData("simulated", FUTURE, Exchange.GLOBAL, now - timedelta(minutes=age), Interval.MINUTE)
            for age in range(WARM_UP_BARS, 0, -1)
        ]
        for i, bar in enumerate(bars):
            bar.open_price = bar.high_price = bar.low_price = bar.close_price = float(self.low if i % 2 else self.high)
        self.desk.cta.database.save_bar_data(bars)
        if time.time() % MINUTE_S > MINUTE_S / 2:
            wait_for_next_minute()
        # Closes that alternate make the averages cross at every bar: `trend` buys at the high, and `fade` sells.
        kind = self.desk.cta.classes["DoubleMaStrategy"]
        self.trend = self.desk.start("trend", FUTURE, kind, fast_window=3, slow_window=2)
        self.fade = self.desk.start("fade", FUTURE, kind, fast_window=2, slow_window=3)

    def close_bar_at(self, price: Decimal, before_closing: Any = lambda: None) -> None:
        """The market trades at a price and stays there, until a tick of the next minute ends the bar."""
        self.market.cancel_all()
        is_high = price == self.high
        self.market.buy(FUTURE, QUOTE_LOTS, price - 3 * SWING if is_high else price)
        self.market.sell(FUTURE, QUOTE_LOTS, price if is_high else price + 3 * SWING)
        (self.customer.buy if is_high else self.customer.sell)(FUTURE, 1, price)
        self.desk.until(lambda: self.desk.tick(FUTURE) and self.desk.tick(FUTURE).last_price == float(price))
        wait_for_next_minute(before_closing)
        self.market.buy(FUTURE, 1, self.low - 3 * SWING)

    def sweep(self, price: Decimal) -> None:
        """The customer takes all that rests at a price."""
        take = self.customer.buy if price == self.high else self.customer.sell
        take(FUTURE, 2 * QUOTE_LOTS, price, time_in_force="immediate_or_cancel")

    def expect(self, trend: int, fade: int, working: int) -> None:
        def holds() -> bool:
            active = [order.status.name for order in self.desk.engine.get_all_active_orders()]
            return (self.trend.pos, self.fade.pos, active) == (trend, fade, ["NOTTRADED"] * working)

        self.desk.until(holds)
        print(f"{time.strftime('%X')} trend {trend:+}, fade {fade:+}, {working} working", flush=True)

    def trade_the_night(self) -> None:
        self.close_bar_at(self.high)
        self.expect(1, 0, 1)
        self.sweep(self.high)
        self.expect(1, -1, 0)
        self.close_bar_at(self.low)
        self.expect(-1, -1, 2)

        # The line goes silent as the next bar ends. It delays `trend`'s reversal, which would fill but for its
        # deadline, and `fade`'s cancels of orders that fill meanwhile.
        self.close_bar_at(self.high, self.line.hold_requests)
        self.expect_submitting(2)
        self.line.hold()
        mend_s = time.monotonic() + OUTAGE_S
        self.sweep(self.low)
        if self.maker_offers():
            self.buy_a_call()
        time.sleep(max(0, mend_s - time.monotonic()))
        self.line.release()
        self.expect(-1, 1, 0)
        check.assertGreater(self.line.held_bytes, 0)
        self.desk.until(lambda: self.desk.tick(FUTURE).last_price == float(self.low))

        wait_for_next_minute()
        self.close_bar_at(self.high)
        self.expect(1, 1, 2)
        self.sweep(self.high)
        self.expect(1, -1, 0)
        self.buy_a_call()

    def expect_submitting(self, count: int) -> None:
        orders = self.desk.engine.get_all_active_orders
        self.desk.until(lambda: sum(order.status.name == "SUBMITTING" for order in orders()) == count)

    def check_positions(self) -> None:
        """What vn.py and the maker hold at the end of the night is in the statements of the close."""
        self.desk.until(lambda: self.desk.lots(FUTURE) == (1, 1))
        terms = {each["instrument_name"]: each for each in self.market.instruments("H800")}
        sold = sum(each["amount"] for each in self.customer.trades() if "strike" in terms[each["instrument_name"]])

        def after_all_sales() -> Any:
            lots = self.maker_lots()
            return lots if lots and sum(held for key, held in lots.items() if key) == -sold else None

        makers = until(f"the maker is short {sold} calls", after_all_sales)
        self.skip_to(f"{LAST_DAY}T07:30:00Z")
        check.assertEqual([(FUTURE, 1), (FUTURE, -1)], held_in(self.venue.statement(DESK)))
        stated: Counter[tuple[float, bool] | None] = Counter()
        for name, lots in held_in(self.venue.statement(MAKER)):
            stated[(float(terms[name]["strike"]), name[-1] == "C") if "strike" in terms[name] else None] += lots
        check.assertEqual(makers, stated)

    def check_history(self) -> None:
        from vnpy.trader.constant import Interval

        bars = self.desk.cta.load_bar(self.desk.vt_symbol(FUTURE), 1, Interval.MINUTE, print, False)
        check.assertEqual([float(self.high), float(self.low)], [bar.close_price for bar in bars[:2]])
        # The present minute has trades, but is not over.
        check.assertLessEqual(bars[-1].datetime + timedelta(minutes=1), datetime.now().astimezone())

    def expire(self) -> None:
        """The last fixing is printed at 20:00, and final 45 minutes later."""
        self.skip_to(f"{LAST_DAY}T12:01:00Z")
        until("the last fixing is there", lambda: any(each["date"] == str(LAST_DAY) for each in self.fixings()))
        self.skip_to(f"{LAST_DAY}T12:50:00Z")
        until(
            "the month has expired", lambda: self.market.call("public/get_instruments", currency="H800", expired=True)
        )
        self.desk.until(lambda: self.desk.lots(FUTURE) == (0, 0), TIMEOUT_S)
        self.desk.until(lambda: not self.desk.engine.get_all_active_orders())
        self.skip_to(f"{LAST_DAY}T13:00:05Z")
        until("the maker holds nothing", lambda: self.maker_lots() == {})

    def fixings(self) -> list[Any]:
        return self.market.index_history("H800", 40)

    def check_orders(self) -> None:
        """The venue has exactly the orders that the strategies sent and vn.py shows as accepted, with the same fills."""
        sent = self.desk.engine.get_all_orders()
        check.assertEqual({"CtaStrategy_trend", "CtaStrategy_fade"}, {order.reference for order in sent})
        accepted = [order for order in sent if order.status.name != "REJECTED"]
        check.assertEqual(2, len(sent) - len(accepted))
        wanted = {
            each.orderid: (
                each.direction.name == "LONG",
                each.offset.name.lower(),
                each.price,
                each.volume,
                each.traded,
            )
            for each in accepted
        }
        found = {
            each["client_order_id"]: (
                each["direction"] == "buy",
                each["position_effect"],
                float(each["price"]),
                each["amount"],
                each["filled_amount"],
            )
            for each in [*self.clients[DESK].orders(), *self.clients[DESK].open_orders()]
        }
        check.assertEqual(wanted, found)

    def check_money(self) -> None:
        """Each balance follows from the account's trades, the mean of the month's fixings, and the fees."""
        month = [each["price"] for each in self.fixings() if each["date"][:7] == str(LAST_DAY)[:7]]
        final_price = round(sum(month, Decimal(0)) / len(month), 4)
        terms = self.market.call("public/get_instruments", currency="H800", expired=True)
        by_name = {each["instrument_name"]: each for each in terms}

        def gain(name: str, lots: int, price: Decimal) -> Decimal:
            value = max(Decimal(0), final_price - by_name[name]["strike"]) if name != FUTURE else final_price
            return Decimal(lots * by_name[name]["contract_size"] * (value - price))

        gains = {
            DESK: sum(
                gain(
                    each.symbol,
                    each.volume if each.direction.name == "LONG" else -each.volume,
                    Decimal(str(each.price)),
                )
                for each in self.desk.seen("eTrade.")
            ),
            MAKER: sum(
                gain(each["instrument_name"], each["amount"] * (1 if each["direction"] == "buy" else -1), each["price"])
                for each in self.clients[MAKER].trades()
            ),
        }
        closing = {}
        for account, gained in gains.items():
            rows = self.venue.statement(account, has_expired=True)
            fees = sum(int(row["amount_micros"]) for row in rows if "fee" in row["kind"])
            closing[account] = next(int(row["balance_micros"]) for row in rows if "closing" in row["kind"])
            check.assertEqual((DEPOSIT + gained) * MICROS + fees, closing[account])

        def maker_micros() -> int:
            view = self.maker_view()
            return sum(day["totalMicros"] for day in [*view["days"], view["desk"]["today"]] if day)

        funds = self.desk.engine.get_account
        until(
            f"vn.py has {closing[DESK] / MICROS} CNY",
            lambda: round(funds("CALX.CNY").balance * MICROS) == closing[DESK],
        )
        until(f"the maker shows {gains[MAKER]} CNY before fees", lambda: maker_micros() == gains[MAKER] * MICROS)


def held_in(statement: list[dict[str, str]]) -> list[tuple[str, int]]:
    return [(row["instrument"], int(row["lots"])) for row in statement if row["kind"] == "position"]


def wait_for_next_minute(just_before: Any = lambda: None) -> None:
    next_s = (time.time() // MINUTE_S + 1) * MINUTE_S
    time.sleep(max(0, next_s - time.time() - 0.1))
    just_before()
    time.sleep(max(0, next_s - time.time() + 0.1))


def prepare(folder: Path) -> None:
    """vn.py takes its folder when it is imported, which is why its imports come late."""
    (folder / ".vntrader").mkdir(parents=True)
    os.chdir(folder)
    sources = [str(ROOT / "sdk/python/src"), str(ROOT / "sdk/vnpy/src")]
    sys.path += sources
    os.environ["PYTHONPATH"] = os.pathsep.join(sources)


def main() -> None:
    folder = Path(sys.argv[1]).resolve()
    prepare(folder)
    with contextlib.ExitStack() as stack:
        story = Story(folder, stack)
        story.start_maker()
        story.buy_a_call()
        story.start_strategies()
        story.trade_the_night()
        story.check_history()
        story.check_positions()
        story.expire()
        story.check_orders()
        story.check_money()
        story.venue.stop("maker")
        check.assertEqual([], story.clients[MAKER].open_orders())
    print("vn.py, the maker and the statements agree")


if __name__ == "__main__":
    main()

"""The sidecar's session in virtual time, against a simulated counter that behaves as vnpy_ctp's source describes."""

import io
import json
import os
import random
import sys
import tempfile
import time
import unittest
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from itertools import groupby
from pathlib import Path
from typing import Any

from ctp_counter import FUTURE, Counter
from vnpy.trader import object as vn
from vnpy.trader.constant import Direction, Exchange, Offset, OptionType, Product, Status

from calx_sidecar import market
from calx_sidecar.cancels import trading_day
from calx_sidecar.locales import require_locale
from calx_sidecar.orders import Journal, Leg, Order
from calx_sidecar.output import Output
from calx_sidecar.session import Options, Session


def in_shanghai(moment: str) -> float:
    return datetime.fromisoformat(moment + "+08:00").timestamp()


class SidecarTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = Path(folder.name, "orders.jsonl")
        self.seed = int(os.environ.get("CALX_SEED") or random.randrange(2**31))
        print(f"CALX_SEED={self.seed}", file=sys.stderr)
        self.random = random.Random(self.seed)
        self.counter = Counter()
        self.journal = Journal(None)
        self.now_s = 0.0
        self.wall_s = in_shanghai("2027-01-08 21:00")
        self.options = Options(
            frozenset({"rb"}), cancels_file=self.path.with_name("cancels.json"), wall_clock=lambda: self.wall_s
        )

    def start(self) -> None:
        """Starts a sidecar, as after the last one was killed."""
        self.journal.close()
        self.journal, self.stream = Journal(self.path), io.BytesIO()
        self.counter.log_in()
        gateway: Any = self.counter
        self.session = Session(gateway, self.options, self.journal, Output(self.stream), self.now_s)
        self.run_for(20)
        self.assertEqual(1, len(self.messages("ready")))

    def run_for(self, seconds: float) -> None:
        for _ in range(round(seconds * 4)):
            self.now_s += 0.25
            events, self.counter.events = self.counter.events, []
            self.random.shuffle(events)
            for event in events * 2 if self.counter.is_online else []:
                self.session.take(event, self.now_s)
            self.session.step(self.now_s)

    def messages(self, kind: str) -> list[dict[str, Any]]:
        return [each for each in map(json.loads, self.stream.getvalue().splitlines()) if each["type"] == kind]

    def order(self, ref: int, is_buy: bool, lots: int, **owner: object) -> None:
        terms = {"symbol": "rb2705", "buy": is_buy, "price": 3_500_000_000, "lots": lots, "ioc": False}
        self.session.take({"op": "order", "ref": ref, **terms, **owner}, self.now_s)

    def ask(self, *refs: int) -> dict[str, Any]:
        self.session.take({"op": "query", "id": 1, "refs": list(refs)}, self.now_s)
        return self.messages("answer")[-1]

    def requote(self, refs: range, **owner: object) -> None:
        for ref in refs:
            self.order(ref, True, 1, **owner)
            self.session.take({"op": "cancel", "ref": ref}, self.now_s)
            self.run_for(1)

    def cancels_left(self) -> int:
        return self.messages("cancels")[-1]["left"]

    def test_the_last_order_can_be_cancelled_and_a_tenth_is_kept_for_closing(self) -> None:
        self.options = replace(self.options, cancels_per_day=10)
        self.counter.lots[Direction.LONG, False] = 5
        self.start()
        self.requote(range(1, 13))
        self.assertEqual([Status.CANCELLED] * 9, [order.status for order in self.counter.orders.values()])
        self.assertIn("budget of cancels in rb2705", self.messages("order")[-1]["reason"])
        self.order(13, False, 1)
        self.order(14, False, 1)
        self.start()
        self.assertEqual([Status.CANCELLED] * 10, [order.status for order in self.counter.orders.values()])

    def test_a_client_leaves_half_to_the_others_and_can_still_close(self) -> None:
        self.options = replace(self.options, cancels_per_day=20)
        self.start()
        self.order(1, True, 1, client="ann", closes=False)
        self.run_for(1)
        self.counter.fill(self.counter.working()[0], 1)
        self.requote(range(2, 8), client="ann", closes=False)
        self.start()
        self.requote(range(8, 20), client="ann", closes=False)
        self.assertEqual(9, self.cancels_left(), "half of 18")
        self.assertIn("your share of the day's cancels in rb2705", self.messages("order")[-1]["reason"])
        self.requote(range(20, 30), client="bob", closes=False)
        self.assertEqual(4, self.cancels_left())
        # With the last tenth, 6 are left. Her 12th needs 12 <= 3 x 4, and a 13th would need 13 <= 3 x 3.
        self.requote(range(30, 40), client="ann", closes=True)
        self.assertEqual(1, self.cancels_left())

    def test_without_a_budget_nothing_is_limited_and_only_a_missing_setting_warns(self) -> None:
        for limit, warnings in ((0, 0), (None, 1)):
            self.options = replace(self.options, cancels_per_day=limit)
            self.start()
            self.session.take(replace(FUTURE, symbol="rb2710"), self.now_s)
            self.assertEqual(warnings, sum("cancels-per-day" in each["text"] for each in self.messages("log")))
            self.assertEqual([], self.messages("cancels"))
        self.requote(range(1, 502))
        self.assertEqual([Status.CANCELLED] * 501, [order.status for order in self.counter.orders.values()])

    def test_a_filled_order_costs_no_cancel(self) -> None:
        self.options = replace(self.options, cancels_per_day=480)
        self.start()
        self.order(1, True, 2)
        self.run_for(1)
        self.counter.fill(self.counter.working()[0], 2)
        self.run_for(1)
        self.assertEqual([432, 431, 432], [each["left"] for each in self.messages("cancels")])
        # 6.5 hours for 432 orders.
        self.assertEqual(54_167, self.messages("cancels")[0]["gap"])

    def test_the_count_lasts_from_friday_night_through_restarts_to_monday_evening(self) -> None:
        self.options = replace(self.options, cancels_per_day=480)
        self.start()
        self.requote(range(1, 4))
        self.start()
        self.assertEqual(429, self.cancels_left(), "file and replay count the same cancels")
        self.path.with_name("cancels.json").write_text("[")
        self.start()
        self.assertEqual(429, self.cancels_left(), "by the replay alone")
        self.requote(range(4, 5))
        self.counter.day.clear()
        self.wall_s = in_shanghai("2027-01-11 14:00")
        self.start()
        self.assertEqual(428, self.cancels_left(), "by the file alone")
        self.wall_s = in_shanghai("2027-01-11 20:55")
        self.run_for(1)
        self.assertEqual(432, self.cancels_left())

    def test_a_night_session_belongs_to_the_next_weekday(self) -> None:
        days = {"07 14:59": 7, "07 21:00": 8, "08 02:29": 8, "08 21:00": 11, "09 02:29": 11}
        self.assertEqual(days, {at: trading_day(in_shanghai("2027-01-" + at)).day for at in days})

    def test_a_library_that_names_a_missing_locale_is_refused_with_the_remedy(self) -> None:
        package = self.path.with_name("vnpy_counter")
        package.mkdir()
        (package / "td.so").write_bytes(b"xx_XX.NONE POSIX")
        sys.path.append(str(package.parent))
        self.addCleanup(sys.path.remove, str(package.parent))
        require_locale("vnpy_counter", "POSIX")
        require_locale("vnpy_counter", "yy_YY.NONE")
        self.assertRaisesRegex(OSError, "localedef", require_locale, "vnpy_counter", "xx_XX.NONE")

    def test_a_sale_closes_today_then_yesterday_and_opens_the_rest(self) -> None:
        self.counter.lots |= {(Direction.LONG, True): 2, (Direction.LONG, False): 3}
        self.start()
        self.order(1, False, 9)
        self.order(2, False, 1)
        self.assertEqual(
            [(Offset.CLOSETODAY, 2), (Offset.CLOSEYESTERDAY, 3), (Offset.OPEN, 4), (Offset.OPEN, 1)],
            [(order.offset, order.volume) for order in self.counter.working()],
        )

    def test_a_quiet_venue_keeps_the_maker_informed_and_a_silent_one_does_not(self) -> None:
        self.start()
        for _ in range(10):
            written = self.stream.tell()
            self.run_for(1)
            self.assertGreater(self.stream.tell(), written)
        self.counter.is_online = False
        self.run_for(5)
        beats = len(self.messages("position"))
        self.run_for(3)
        self.assertEqual(beats, len(self.messages("position")))

    def test_fills_count_once_through_shuffled_callbacks_replays_and_kills(self) -> None:
        self.counter.lots[Direction.LONG, False] = 5
        self.start()
        signs = {}
        for ref in range(1, 60):
            signs[ref] = self.random.choice([1, -1])
            self.order(ref, signs[ref] > 0, self.random.randint(1, 6))
            for order in self.counter.working():
                if self.random.random() < 0.4:
                    self.counter.fill(order, self.random.randint(1, round(order.volume - order.traded)))
            self.session.take({"op": "cancel", "ref": self.random.randint(1, ref)}, self.now_s)
            if self.random.random() < 0.1:
                self.start()
                self.assertEqual([], self.counter.working())
            elif self.random.random() < 0.1:
                self.counter.log_in()
            self.run_for(0.5)
            self.assertEqual(self.counter.net(), self.messages("position")[-1]["lots"])
        self.session.stop("")
        self.run_for(10)
        answer = self.ask(*signs)
        self.assertEqual(([], [], ""), (self.counter.working(), answer["unknown"], self.session.failure))
        self.assertEqual(self.counter.net(), 5 + sum(signs[fill["ref"]] * fill["lots"] for fill in answer["fills"]))

    def test_a_position_that_changes_without_a_trade_is_adopted(self) -> None:
        self.start()
        self.counter.lots[Direction.SHORT, True] = 4
        self.run_for(30)
        changes = groupby(each["lots"] for each in self.messages("position"))
        self.assertEqual([0, -4], [lots for lots, _ in changes])

    def test_an_outage_ends_the_session_and_the_next_one_cancels(self) -> None:
        self.start()
        self.order(1, True, 5)
        self.run_for(1)
        self.counter.is_online = False
        self.counter.fill(self.counter.working()[0], 2)
        self.run_for(11)
        self.order(2, True, 5)
        self.assertEqual("the venue has been silent for 10 s", self.messages("end")[0]["text"])
        self.counter.is_online = True
        self.start()
        self.assertEqual([(1, "done", 2)], [(o["ref"], o["state"], o["filled"]) for o in self.ask(1, 2)["orders"]])
        self.assertEqual(1, len(self.counter.orders))

    def test_an_order_that_waited_through_a_pause_is_not_sent(self) -> None:
        self.start()
        self.now_s += 3
        self.order(1, True, 5)
        self.assertEqual(({}, "rejected"), (self.counter.orders, self.messages("order")[0]["state"]))

    def test_an_order_without_an_id_is_found_by_its_terms_or_stays_unknown(self) -> None:
        self.start()
        self.order(1, True, 5)
        self.counter.fill(self.counter.working()[0], 2)
        for ref, lots in ((1, 5), (2, 6)):
            self.journal.write(Order(ref, "rb2705", True, 3_500_000_000, [Leg(lots)]))
        self.start()
        answer = self.ask(1, 2)
        self.assertEqual([(1, 2)], [(fill["ref"], fill["lots"]) for fill in answer["fills"]])
        self.assertEqual([2], answer["unknown"])

    def test_market_data_that_is_lost_alone_is_withdrawn_and_asked_for_again(self) -> None:
        def log_out() -> None:
            self.counter.md_api.login_status = False
            self.run_for(0.25)

        def trade_without_a_tick() -> None:
            self.run_for(3)
            self.order(1, True, 1)
            self.counter.fill(self.counter.working()[0], 1)
            self.run_for(3)

        self.start()
        for losses, lose in enumerate((log_out, trade_without_a_tick, lambda: self.run_for(11))):
            self.counter.md_api.login_status = True
            self.counter.tick()
            self.run_for(0.5)
            self.assertEqual((losses, losses + 1), (len(self.messages("stale")), len(self.messages("tick"))))
            lose()
            self.assertEqual(losses + 1, len(self.messages("stale")))
        asked = self.counter.subscriptions
        self.run_for(10)
        self.assertEqual((asked + 1, ""), (self.counter.subscriptions, self.session.failure))

    def test_the_minimum_volume_binds_only_opening_orders(self) -> None:
        self.counter.contract = replace(FUTURE, min_volume=4)
        self.start()
        self.order(1, True, 3)
        self.assertIn("at least 4 lots", self.messages("order")[-1]["reason"])
        self.order(2, True, 4)
        self.counter.fill(self.counter.working()[0], 4)
        self.run_for(1)
        self.order(3, False, 1)
        self.assertEqual([1], [order.volume for order in self.counter.working()])

    def test_an_order_is_cut_to_the_largest_that_the_contract_allows(self) -> None:
        self.counter.contract = replace(FUTURE, max_volume=20)
        self.start()
        self.order(1, True, 50)
        self.counter.fill(self.counter.working()[0], 20)
        self.run_for(1)
        self.assertEqual(("done", 20), (self.messages("order")[-1]["state"], self.messages("order")[-1]["filled"]))

    def test_a_cancel_by_the_exchange_in_a_break_is_a_rejection_with_its_cause(self) -> None:
        self.start()
        self.order(1, True, 1)
        order = self.counter.working()[0]
        cause = f"委托 {order.orderid} 状态更新，26:已撤单报单被拒绝SHFE:当前状态禁止此项操作"
        self.counter.events = [
            replace(order, status=Status.CANCELLED),
            vn.LogData("CTP", cause),
            vn.LogData("CTP", "x"),
        ]
        self.run_for(1)
        report = self.messages("order")[-1]
        self.assertEqual(("rejected", "the market is closed: " + cause), (report["state"], report["reason"]))

    def test_a_rejection_never_gets_the_cause_of_another(self) -> None:
        funds, closed = "交易委托失败，代码：31，信息：CTP:资金不足", "SHFE:当前状态禁止此项操作"
        is_closed, none = "the market is closed: ", "the gateway gives no cause"
        unsure = "one of several rejections; the gateway's log has their causes"
        # A number is the rejection of that order, and {0} its id.
        cases: list[tuple[list[int | str], list[str]]] = [
            ([0, funds, 1, closed], [funds, is_closed + closed]),
            ([closed, 0, funds, 1], [is_closed + closed, funds]),
            ([0, closed, "x", 1, closed], [is_closed + closed] * 2),
            ([0, closed, 1], [unsure, unsure]),
            ([0, "委托 {0} " + closed, 1], [is_closed + "委托 {0} " + closed, none]),
            ([0, "委托号：{1}，" + funds], [none]),
            ([0, "交易撤单失败，" + closed], [none]),
            ([funds, 0, "cancel of {0} failed: unknown"], [funds]),
        ]
        self.start()
        for number, (events, expected) in enumerate(cases):
            refs = [2 * number + 1, 2 * number + 2]
            for ref in refs:
                self.order(ref, True, 1)
            self.run_for(0.5)
            orders = self.counter.working()[-2:]
            ids = [order.orderid for order in orders]
            for event in events:
                self.now_s += 0.001
                if isinstance(event, int):
                    self.session.take(replace(orders[event], status=Status.REJECTED), self.now_s)
                else:
                    self.session.take(vn.LogData("CTP", event.format(*ids)), self.now_s)
            self.run_for(1)
            reasons = {each["ref"]: each["reason"] for each in self.messages("order") if each["state"] == "rejected"}
            self.assertEqual([text.format(*ids) for text in expected], [reasons[ref] for ref in refs if ref in reasons])

    def test_last_nights_tick_with_todays_date_is_not_in_the_future(self) -> None:
        tick = vn.TickData("CTP", "m2705", Exchange.DCE, datetime.now(timezone.utc) + timedelta(hours=14))
        self.assertLessEqual(market.tick_fields(tick)["time"], time.time() * 1000 + 1)

    def test_a_journal_that_is_cut_anywhere_keeps_its_whole_lines(self) -> None:
        self.start()
        self.order(1, True, 5)
        self.order(2, True, 6)
        self.journal.close()
        whole = self.path.read_bytes()
        for length in self.random.sample(range(len(whole)), 20):
            self.path.write_bytes(whole[:length])
            journal = Journal(self.path)
            self.assertEqual({json.loads(line)["ref"] for line in whole[:length].split(b"\n")[:-1]}, {*journal.orders})
            journal.close()

    def test_floats_sentinels_and_symbols(self) -> None:
        tick = vn.TickData("CTP", "rb2705", Exchange.SHFE, datetime.fromtimestamp(0, timezone.utc))
        tick.last_price, tick.pre_close, tick.bid_price_1, tick.bid_volume_1 = (
            sys.float_info.max,
            float("nan"),
            0.1 + 0.2,
            1,
        )
        fields = market.tick_fields(tick)
        self.assertEqual([0, 0, [[300_000, 1]], []], [fields[key] for key in ("last", "close", "bids", "asks")])
        option = replace(FUTURE, symbol="MA101C2500", product=Product.OPTION, option_underlying="MA101")
        option.option_type, option.option_expiry = OptionType.CALL, datetime.fromisoformat("2030-12-11")
        for contract, expiry in ((option, "2030-12-11"), (replace(FUTURE, symbol="MA101"), "2031-01-15")):
            fields = market.contract_fields(contract, 2029)
            close = datetime.fromisoformat(expiry + "T07:00+00:00")
            self.assertEqual(("MA", close.timestamp() * 1000), (fields["product"], fields["expiry"]))

    def test_settings_stay_out_of_the_log(self) -> None:
        self.stream = io.BytesIO()
        output = Output(self.stream)
        output.hide({"用户名": "007007", "密码": "密码abc"})
        output.log("login of 007007 with 密码abc failed")
        self.assertEqual("login of *** with *** failed", self.messages("log")[0]["text"])


if __name__ == "__main__":
    unittest.main()

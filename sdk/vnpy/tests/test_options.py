"""vn.py's OptionMaster on the gateway. A comment names the public bug report that a test re-enacts."""

import unittest
from datetime import datetime

from venue_case import DECEMBER, VenueCase
from vnpy.trader.constant import Direction, OptionType
from vnpy_optionmaster import OptionMasterApp

CALL, PUT = DECEMBER + "-2d5-C", DECEMBER + "-2d5-P"
PORTFOLIO, UNITS = "H100_o.SHFE", 730


class OptionMasterTest(VenueCase):
    def test_a_chain_is_valued_traded_and_hedged(self) -> None:
        for option in (CALL, PUT):
            self.maker.buy(option, 10, "0.19")
            self.maker.sell(option, 10, "0.21")
        desk = self.new_desk(exchange="SHFE")
        app = desk.engine.add_app(OptionMasterApp)
        desk.connect()
        future, vt_call = desk.vt_symbol(DECEMBER), desk.vt_symbol(CALL)

        # vnpy_optionmaster 3: a gateway's options did not show. vn.py 950: their underlying was not found.
        self.assertEqual([PORTFOLIO], app.get_portfolio_names())
        self.assertIn(future, app.get_underlying_symbols(PORTFOLIO))
        put = desk.engine.get_contract(desk.vt_symbol(PUT))
        self.assertEqual(
            (DECEMBER, 2.5, OptionType.PUT, datetime.fromisoformat("2026-12-31")),
            (put.option_underlying, put.option_strike, put.option_type, put.option_expiry),
        )
        app.update_portfolio_setting(PORTFOLIO, "Black-76 欧式期货期权", 0, {future: future})
        desk.on_event_thread(lambda: (app.init_portfolio(PORTFOLIO), app.algo_engine.init_engine(PORTFOLIO)))
        desk.until(lambda: all(desk.tick(each) for each in (DECEMBER, CALL, PUT)))
        portfolio = app.get_portfolio(PORTFOLIO)
        call = portfolio.options[vt_call]
        self.maker.buy(DECEMBER, 1, "2.48")
        desk.until(lambda: call.theo_delta)
        # At the money, Black's delta is (1 + premium / forward) / 2.
        self.assertAlmostEqual((1 + 0.20 / 2.50) / 2, call.theo_delta / UNITS, places=2)

        def snipe() -> None:
            call.pricing_impv = 1.5 * call.mid_impv
            app.algo_engine.start_algo_pricing(vt_call, {"price_spread": 0.02, "volatility_spread": 0})
            limits = {"max_pos": 5, "target_pos": 0, "max_order_size": 5}
            app.algo_engine.start_algo_trading(vt_call, {"long_allowed": True, "short_allowed": False} | limits)

        desk.on_event_thread(snipe)
        self.maker.buy(DECEMBER, 1, "2.47")
        desk.until(lambda: call.net_pos == 5 and desk.lots(CALL) == (5, 0))

        # Five calls are 2.7 lots of the future.
        desk.on_event_thread(lambda: app.hedge_engine.start(PORTFOLIO, future, 1, 0, UNITS, 0))
        desk.until(lambda: desk.lots(DECEMBER) == (0, 2))
        self.assertEqual(
            [(CALL, Direction.LONG, 5), (DECEMBER, Direction.SHORT, 2)],
            [(order.symbol, order.direction, order.volume) for order in desk.engine.get_all_orders()],
        )


if __name__ == "__main__":
    unittest.main()

"""Quotes the nearest futures, and moves both prices against its position."""

from collections.abc import Iterator

from calx.strategy import Hedge, Market, Quote, Strategy


class InventorySkew(Strategy):
    quotes_futures = True
    half_spread = 0.005
    skew_per_lot = 0.001
    max_lots = 20

    def quote(self, market: Market) -> Iterator[Quote | Hedge]:
        for future in market.futures[:3]:
            skew = self.skew_per_lot * future.position
            yield Quote(future, value=future.mark - skew, half_spread=self.half_spread, size=2)
            if abs(future.position) > self.max_lots:
                yield Hedge(future, -future.position // 2)

"""Write the hedge book's reference values with QuantLib and pricelib, and the Parquet bills with Arrow.

Needs: pip install QuantLib pricelib pyarrow
"""

import datetime as dt
import sys
import types
from decimal import Decimal
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import QuantLib as ql

OUT = Path(__file__).resolve().parents[1] / "src/test/resources/org/calx/analytics/internal"
TODAY = ql.Date(29, 1, 2027)
SPOT = 2.5
VOLATILITY = 0.5
DAYS = ql.Actual365Fixed()
FIXINGS_PER_YEAR = 261


def weekdays(first: int, last: int) -> list[ql.Date]:
    return list(ql.WeekendsOnly().businessDayList(ql.Date(1, first, 2027), ql.Date.endOfMonth(ql.Date(1, last, 2027))))


def process(drift: float = 0) -> ql.BlackScholesMertonProcess:
    return ql.BlackScholesMertonProcess(
        ql.QuoteHandle(ql.SimpleQuote(SPOT)),
        ql.YieldTermStructureHandle(ql.FlatForward(TODAY, -drift, DAYS)),
        ql.YieldTermStructureHandle(ql.FlatForward(TODAY, 0.0, DAYS)),
        ql.BlackVolTermStructureHandle(ql.BlackConstantVol(TODAY, ql.NullCalendar(), VOLATILITY, DAYS)),
    )


def average(kind: int, strike: float, first: int, last: int) -> float:
    days = weekdays(first, last)
    payoff = ql.PlainVanillaPayoff(kind, strike)
    option = ql.DiscreteAveragingAsianOption(ql.Average.Arithmetic, 0, 0, days, payoff, ql.EuropeanExercise(days[-1]))
    option.setPricingEngine(ql.MCDiscreteArithmeticAPEngine(process(), "ld", True, requiredSamples=65535))
    return float(option.NPV())


def barrier(kind: int, knock: int, level: float, drift: float) -> float:
    """Watched continuously, as the closed form is."""
    exercise = ql.EuropeanExercise(ql.Date(29, 1, 2028))
    option = ql.BarrierOption(knock, level, 0, ql.PlainVanillaPayoff(kind, 2.6), exercise)
    option.setPricingEngine(ql.AnalyticBarrierEngine(process(drift)))
    return float(option.NPV())


def daily_barrier(kind: int, knock: int, level: float) -> float:
    """Watched only at the simulation's steps, one for each weekday."""
    days = weekdays(2, 4)
    option = ql.BarrierOption(knock, level, 0, ql.PlainVanillaPayoff(kind, 2.6), ql.EuropeanExercise(days[-1]))
    option.setPricingEngine(
        ql.MCBarrierEngine(process(), "ld", len(days), brownianBridge=True, requiredSamples=65535, isBiased=True)
    )
    return float(option.NPV())


def accumulator(strike: float, level: float, leverage: float) -> float:
    # pricelib asks PyPI for updates when it is imported, unless its version is "dev".
    metadata = types.ModuleType("importlib_metadata")
    metadata.__dict__.update(version=lambda _: "dev", PackageNotFoundError=LookupError)
    sys.modules["importlib_metadata"] = metadata
    import pricelib as pl

    start = dt.date(2027, 1, 29)
    pl.set_evaluation_date(start)
    pl.CN_CALENDAR.holidays.clear()
    option = pl.Accumulator(
        s0=SPOT,
        amt=1,
        barrier_out=level,
        strike=strike,
        leverage_ratio=leverage,
        out_mechanism=pl.OutMechanism.Terminate,
        payment_type=pl.PaymentType.Hit,
        start_date=start,
        end_date=dt.date(2027, 6, 30),
        t_step_per_year=FIXINGS_PER_YEAR,
        s=SPOT,
        r=0,
        q=0,
        vol=VOLATILITY,
    )
    assert option.trade_calendar.business_days_between(start, option.end_date) == len(weekdays(2, 6))
    return float(option.price())


def write_values() -> None:
    ql.Settings.instance().evaluationDate = TODAY
    call, put, kinds = ql.Option.Call, ql.Option.Put, ql.Barrier
    values = {
        "cap": average(call, 2.75, 3, 3) + average(call, 2.75, 4, 4),
        "collar": average(call, 2.75, 3, 3) - average(put, 2.25, 3, 3),
        "average_call": 3 * average(call, 2.6, 2, 4),
        "average_put": 3 * average(put, 2.6, 2, 4),
        "call_up_out": daily_barrier(call, kinds.UpOut, 3.5),
        "call_up_in": daily_barrier(call, kinds.UpIn, 3.5),
        "put_down_out": daily_barrier(put, kinds.DownOut, 1.8),
        "put_down_in": daily_barrier(put, kinds.DownIn, 1.8),
    }
    for name, kind in (("CALL", call), ("PUT", put)):
        for level in (1.8, 2.55, 3.5):
            for drift in (-0.3, 0.2):
                knock = kinds.UpOut if level > SPOT else kinds.DownOut
                values[f"continuous {name} {level} {drift}"] = barrier(kind, knock, level, drift)
    for terms in ((2.2, 3.0, 2), (2.0, 3.5, 1), (2.3, 2.9, 3)):
        values["accumulator {} {} {}".format(*terms)] = accumulator(*terms)
    rows = "".join(f"{name},{value:.10f}\n" for name, value in values.items())
    (OUT / "book/values.csv").write_text("case,value\n" + rows)


def write_bills() -> None:
    start = dt.datetime(2026, 10, 1, tzinfo=dt.UTC)
    cur = {
        "line_item_usage_start_date": [start, start],
        "line_item_line_item_type": ["Usage", "SavingsPlanCoveredUsage"],
        "line_item_usage_type": ["BoxUsage:p5.48xlarge", "USE2-BoxUsage:p5.48xlarge"],
        "line_item_usage_amount": [1.0, 2.0],
        "line_item_unblended_cost": [55.04, 110.08],
        "line_item_currency_code": ["USD", "USD"],
        "savings_plan_savings_plan_effective_cost": [None, 64.96],
        "product": pa.array([[("gpu", "8")], []], pa.map_(pa.string(), pa.string())),
    }
    pq.write_table(pa.table(cur), OUT / "bill/cur2.parquet", use_deprecated_int96_timestamps=True)
    google = {
        "sku": [{"id": "1", "description": "Nvidia H100 80GB GPU running in Americas"}] * 2,
        "usage_start_time": [start, start],
        "usage": [{"amount": 43200.0, "unit": "seconds"}] * 2,
        "cost": [70.0, 70.0],
        "currency": ["USD", "USD"],
        "credits": [[{"name": "a", "amount": -15.0}, {"name": "b", "amount": -5.0}], []],
    }
    pq.write_table(pa.table(google), OUT / "bill/google.parquet")
    amount = pa.decimal128(38, 18)
    focus = {
        "ChargePeriodStart": pa.array([start, start], pa.timestamp("ms")),
        "ChargeCategory": ["Usage", "Tax"],
        "ChargeDescription": ["$55.04 per On Demand Linux p5.48xlarge Instance Hour", None],
        "ConsumedQuantity": pa.array([Decimal(3), None], amount),
        "ConsumedUnit": ["Hours", None],
        "BilledCost": pa.array([Decimal("165.12"), Decimal(9)], amount),
        "EffectiveCost": pa.array([Decimal(120), Decimal(9)], amount),
        "BillingCurrency": ["USD", "USD"],
        "Tags": pa.array([[("team", "training")], None], pa.map_(pa.string(), pa.string())),
    }
    pq.write_table(pa.table(focus), OUT / "bill/focus.parquet", compression="zstd")
    azure = {
        "date": [start.date(), start.date()],
        "meterCategory": ["Virtual Machines", "Storage"],
        "meterName": ["ND96isrH100v5", "P30 LRS Disk"],
        "unitOfMeasure": ["1 Hour", "1/Month"],
        "quantity": pa.array([Decimal(3), Decimal(1)], amount),
        "costInBillingCurrency": pa.array([Decimal(120), Decimal(135)], amount),
        "billingCurrency": ["USD", "USD"],
        "chargeType": ["Usage", "Usage"],
    }
    pq.write_table(pa.table(azure), OUT / "bill/azure.parquet", compression="gzip")


if __name__ == "__main__":
    write_bills()
    write_values()

"""The parts of the SkyPilot plugin that do without SkyPilot, against scripted offers and quotes."""

import subprocess
import sys
import tempfile
import unittest
from decimal import Decimal
from pathlib import Path
from typing import Any
from unittest.mock import Mock

from calx.errors import CalxError, Unreachable
from calx.request import Request
from calx_skypilot import _machines, _market
from calx_skypilot._market import Demand, Shape

_OFFERS: list[dict[str, Any]] = [
    {"model": "H100", "region": "DE", "provider": "a", "price": Decimal(2), "cpus": 8, "memory_gib": 64},
    {"model": "H100", "region": "US", "provider": "b", "price": Decimal(3), "cpus": 16, "memory_gib": 128},
    {"model": "A100SXM40", "region": "US", "provider": "b", "price": Decimal(1)},
    {"model": "CPU", "region": "DE", "provider": "a", "price": Decimal("0.1"), "memory_gib": 4},
]


def _answer(request: Request[Any]) -> object:
    """The account has two idle H100 at the dearer provider."""
    if request.method == "public/grid.get_prices":
        return _OFFERS
    asked = request.params
    [offer] = [each for each in _OFFERS if (each["model"], each["region"]) == (asked["model"], asked["region"])]
    own = {"own_hours": {"gpus": min(2, asked["gpus"])}} if offer is _OFFERS[1] else {}
    return offer | own | {"gpus": asked["gpus"], "renewal_price": offer["price"]}


def _costs(instance_type: str, limit: str | None = None) -> list[tuple[str, Decimal]]:
    quotes = _market.find(Mock(send=_answer), Demand(instance_type, max_hourly_cost=limit), None, may_grow=True)
    return [(quote["region"], _market.hourly_cost(quote)) for quote in quotes]


class SkyPilotTest(unittest.TestCase):
    def test_own_hours_come_first_unless_the_rest_costs_more(self) -> None:
        self.assertEqual([("US", 0), ("DE", 4)], _costs("2xH100"))
        self.assertEqual([("DE", 16), ("US", 18)], _costs("8xH100"))

    def test_a_low_limit_leaves_only_own_hours(self) -> None:
        self.assertEqual([("US", 0)], _costs("2xH100", "1"))
        self.assertRaisesRegex(CalxError, "costs 6 an hour", _costs, "3xH100", "5.99")

    def test_machines_are_large_enough(self) -> None:
        self.assertEqual([("US", 0)], _costs("2xH100_17cpu"))
        self.assertEqual([("DE", Decimal("0.3"))], _costs("1xCPU_9gb"))
        self.assertEqual([("US", 1)], _costs("1xA100"))
        self.assertRaisesRegex(CalxError, "too little memory", _costs, "1xA100_1gb")
        self.assertRaisesRegex(CalxError, "nobody offers A100-80GB", _costs, "1xA100-80GB")

    def test_resources_become_an_instance_type(self) -> None:
        self.assertEqual("1xCPU", str(Shape.of(None, None, None)))
        self.assertEqual(Shape.parse("1xA100-80GB_4cpu_12gb"), Shape.of({"A100-80GB": 0.5}, "4+", "3x"))
        for text in ("", "p3.2xlarge", "0xCPU", "1x", "1xH100_SXM"):
            self.assertRaises(ValueError, Shape.parse, text)

    def test_a_silent_venue_is_not_a_deleted_instance(self) -> None:
        self.assertRaises(Unreachable, _machines.delete, Mock(send=Mock(side_effect=Unreachable())), "box")

    def test_another_release_works_without_calx_and_says_why(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "sky/skylet").mkdir(parents=True)
            Path(folder, "sky/__init__.py").write_text("__version__ = '0.9.0'\nfrom sky.skylet.constants import *")
            Path(folder, "sky/skylet/constants.py").write_text("ALL_CLOUDS = ('aws',)")
            script = "import sys, calx_skypilot as c; c.watch_imports(); sys.path.insert(0, sys.argv[1]); import sky"
            command = [sys.executable, "-c", f"{script}; print(*sky.ALL_CLOUDS)", folder]
            done = subprocess.run(command, capture_output=True, text=True, check=True)
        self.assertEqual("aws\n", done.stdout)
        self.assertIn("has 0.9.0. Run: pip install skypilot==", done.stderr)


if __name__ == "__main__":
    unittest.main()

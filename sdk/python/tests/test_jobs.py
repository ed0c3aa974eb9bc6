"""What a buyer sees between a job's end and the arrival of its outputs."""

import argparse
import contextlib
import io
import unittest
from typing import Any, cast

from calx import Client, Jobs, _failures, arrays
from calx.compute import _confirm


class _Uploading:
    """Answers both `get_logs` and `get_job` for a job that has ended."""

    def __init__(self) -> None:
        self.is_delivering = True

    def send(self, _: object) -> dict[str, Any]:
        job = {"job_id": 1, "state": "succeeded"}
        return {"job": job, "offset": 0, "data": "", "is_delivering": self.is_delivering, "is_provider_away": False}


class _WithoutOutputs:
    """Answers both `get_job_runs` and `get_job` for an array of two failed jobs."""

    def send(self, _: object) -> dict[str, Any]:
        return {"jobs": [{"job_id": 2}, {"job_id": 1}], "job": {"state": "failed"}, "is_delivering": False}


class JobsTest(unittest.TestCase):
    def test_a_quote_keeps_its_lines_and_loses_other_control_characters(self) -> None:
        with contextlib.redirect_stderr(io.StringIO()) as shown:
            _confirm(argparse.Namespace(yes=True), "Limit", "At\x1bpod\nWhole price")
        self.assertEqual(shown.getvalue(), "Limit\nAt pod\nWhole price\n")

    def test_the_wait_for_outputs_is_announced_before_it_begins(self) -> None:
        venue = _Uploading()
        items = Jobs(cast("Client", venue), "").logs(1)

        self.assertIn("waiting for its provider", str(next(items)))
        venue.is_delivering = False
        self.assertEqual(list(items), [{"job_id": 1, "state": "succeeded"}])

    def test_a_job_without_outputs_does_not_stop_an_arrays_download(self) -> None:
        said: list[str] = []
        jobs = Jobs(cast("Client", _WithoutOutputs()), "")

        self.assertEqual(arrays.fetch_all(jobs, 1, "results", False, said.append), 1)
        self.assertIn("job 2 has no outputs", said[1])

    def test_ctrl_c_says_how_to_end_the_job(self) -> None:
        def interrupted() -> int:
            with _failures.leaving("job 5", "job cancel 5"):
                raise KeyboardInterrupt

        with contextlib.redirect_stderr(io.StringIO()) as said:
            self.assertEqual(_failures.report(interrupted, []), 130)
        self.assertRegex(said.getvalue(), "billed.*calx job cancel 5")


if __name__ == "__main__":
    unittest.main()

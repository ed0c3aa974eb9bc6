"""Runs against the gateway that CALX_URL, CLIENT_ID and CLIENT_SECRET name; the gateway's PythonSdkTest provides one."""

import os
import threading
import unittest
import urllib.request
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, HTTPServer

import calx

URL, KEY, SECRET = (os.environ[name] for name in ("CALX_URL", "CLIENT_ID", "CLIENT_SECRET"))
FUTURE = "H100-31DEC26"


class LossyProxy(BaseHTTPRequestHandler):
    """Forwards every request to the gateway, and loses the first answer."""

    forwarded = 0

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        request = urllib.request.Request(URL + self.path, body, {"Authorization": self.headers["Authorization"]})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            answer = response.read()
        LossyProxy.forwarded += 1
        if LossyProxy.forwarded > 1:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(answer)


class ClientTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client = calx.Client(URL, KEY, SECRET)
        self.addCleanup(self.client.close)
        self.addCleanup(self.client.cancel_all)

    def lossy_client(self) -> calx.Client:
        LossyProxy.forwarded = 0
        proxy = HTTPServer(("127.0.0.1", 0), LossyProxy)
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        return calx.Client(f"http://127.0.0.1:{proxy.server_port}", KEY, SECRET)

    def test_an_order_rests_with_its_exact_price_until_it_is_cancelled(self) -> None:
        self.assertIn(FUTURE, [each["instrument_name"] for each in self.client.instruments()])
        order = self.client.buy(FUTURE, 3, price=2.41)["order"]
        self.client.edit(order["order_id"], 4, Decimal("2.42"))
        self.assertEqual([(Decimal("2.42"), 4)], [(o["price"], o["amount"]) for o in self.client.open_orders()])
        self.assertIn([Decimal("2.42"), 4], self.client.order_book(FUTURE)["bids"])
        self.assertEqual(1, self.client.cancel_all())
        self.assertEqual([], self.client.open_orders())

    def test_pages_of_transactions_add_up_to_the_balance(self) -> None:
        for _ in range(3):
            self.client.sell(FUTURE, 1, price="2.49")
            self.client.buy(FUTURE, 1)
        rows = list(self.client.transactions(page_size=2))
        self.assertGreater(len(rows), 6)
        self.assertEqual(self.client.account()["balance"], sum(row["change"] for row in rows))

    def test_a_rejection_names_its_cause(self) -> None:
        with self.assertRaises(calx.ApiError) as raised:
            self.client.buy(FUTURE, 1, price="2.405")
        self.assertEqual("price_wrong_tick", raised.exception.name)
        with calx.Client(URL, KEY, "wrong") as stranger, self.assertRaises(calx.ApiError) as raised:
            stranger.open_orders()
        self.assertEqual("invalid_credentials", raised.exception.name)

    def test_an_order_whose_answer_is_lost_is_entered_once(self) -> None:
        with self.lossy_client() as lossy:
            order = lossy.buy(FUTURE, 1, price="2.40")["order"]
        self.assertEqual(2, LossyProxy.forwarded)
        self.assertEqual([order["order_id"]], [each["order_id"] for each in self.client.open_orders()])

    def test_a_request_that_is_unsafe_to_repeat_is_not_repeated(self) -> None:
        with self.lossy_client() as lossy, self.assertRaises(calx.OutcomeUnknown):
            lossy.call("private/buy", instrument_name=FUTURE, amount=1, price="2.40")
        self.assertEqual(1, len(self.client.open_orders()))

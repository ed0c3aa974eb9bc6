"""Reads the rows of a maker's recording that tell orders and commands, and makes hftbacktest's arrays of them."""

import numpy as np
from hftbacktest import (
    ADD_ORDER_EVENT,
    BUY_EVENT,
    CANCEL_ORDER_EVENT,
    EXCH_EVENT,
    FILL_EVENT,
    LOCAL_EVENT,
    MODIFY_ORDER_EVENT,
    SELL_EVENT,
)
from hftbacktest.types import event_dtype
from numba import njit

ROW = np.dtype(
    [("time", "i8"), ("id", "i8"), ("book", "i4"), ("ticks", "i4"), ("lots", "i4"), ("kind", "u2"), ("buys", "?")],
    align=True,
)
LATENCY = np.dtype([("req_ts", "i8"), ("exch_ts", "i8"), ("resp_ts", "i8"), ("_padding", "i8")], align=True)
SHORTEST_ROW_BYTES = 20
SPACE, FEED, MINUS, ZERO, FLOW, BUY = b" \n-0fB"

# A kind is known by its first and third letter.
REST, QUEUE, LEFT, TAKEN, HIT, SENT, ARRIVED = (
    word[0] << 8 | word[2] for word in (b"REST", b"QUEUE", b"LEFT", b"TAKEN", b"HIT", b"SENT", b"ARRIVED")
)


@njit(inline="always")
def behind(text: np.ndarray, at: int, mark: int) -> int:
    """Where the text goes on after the next such byte."""
    while text[at] != mark:
        at += 1
    return at + 1


@njit(inline="always")
def whole(text: np.ndarray, at: int) -> tuple[int, int]:
    """A number, and where the next word begins."""
    sign = -1 if text[at] == MINUS else 1
    at += sign < 0
    value = 0
    while text[at] >= ZERO:
        value = 10 * value + (text[at] - ZERO)
        at += 1
    return sign * value, at + 1


@njit
def parse(text: np.ndarray) -> np.ndarray:
    """The rows of a recording that Calx has read without a complaint, up to its last line feed."""
    end = len(text)
    while end > 0 and text[end - 1] != FEED:
        end -= 1
    rows = np.empty(end // SHORTEST_ROW_BYTES, ROW)
    count = at = 0
    while at < end:
        if text[at] != FLOW:
            at = behind(text, at, FEED)
            continue
        row = rows[count]
        count += 1
        row.kind = np.uint16(text[at + 2]) << 8 | text[at + 4]
        row.time, at = whole(text, behind(text, at + 2, SPACE))
        row.book, at = whole(text, at)
        row.id, at = whole(text, at)
        row.buys = text[at] == BUY
        row.ticks, at = whole(text, behind(text, at, SPACE))
        row.lots, at = whole(text, at)
    return rows[:count]


@njit
def by_book(rows: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The same rows book by book, each in its order, and where each book's begin."""
    starts = np.zeros(rows["book"].max() + 2, np.int64)
    for row in rows:
        starts[row.book + 1] += 1
    starts = np.cumsum(starts)
    places = starts.copy()
    ordered = np.empty(len(rows), ROW)
    for row in rows:
        ordered[places[row.book]] = row
        places[row.book] += 1
    return ordered, starts


@njit
def events(rows: np.ndarray) -> np.ndarray:
    """One book order by order. A hit is told with the order that it has met, which is in the row after it."""
    told = np.zeros(2 * len(rows), event_dtype)
    prices = {-1: np.int32(0)}
    count = hit_lots = 0
    for row in rows:
        if row.kind == HIT:
            hit_lots = row.lots
            continue
        if row.kind == REST or row.kind == QUEUE:
            prices[row.id] = row.ticks
            count = tell(told, count, row, ADD_ORDER_EVENT, row.ticks, row.lots)
        elif (row.kind == LEFT or row.kind == TAKEN) and row.id in prices:
            if hit_lots:
                count = tell(told, count, row, FILL_EVENT, prices[row.id], hit_lots)
            if row.lots:
                count = tell(told, count, row, MODIFY_ORDER_EVENT, prices[row.id], row.lots)
            else:
                count = tell(told, count, row, CANCEL_ORDER_EVENT, prices.pop(row.id), 0)
        hit_lots = 0
    return told[:count]


@njit(inline="always")
def tell(told: np.ndarray, count: int, row: np.void, kind: int, ticks: int, lots: int) -> int:
    event = told[count]
    event.ev = EXCH_EVENT | LOCAL_EVENT | (BUY_EVENT if row.buys else SELL_EVENT) | kind
    event.exch_ts = event.local_ts = row.time
    event.px, event.qty, event.order_id = ticks, lots, row.id
    return count + 1


def latencies(rows: np.ndarray) -> np.ndarray:
    """When each mass quote has left and arrived; its answer is known at once, as in Calx's replay."""
    sent, arrived = rows[rows["kind"] == SENT], rows[rows["kind"] == ARRIVED]
    _, left, came = np.intersect1d(sent["id"], arrived["id"], return_indices=True)
    times = np.zeros(len(left), LATENCY)
    times["req_ts"] = sent["time"][left]
    times["exch_ts"] = times["resp_ts"] = arrived["time"][came]
    return times

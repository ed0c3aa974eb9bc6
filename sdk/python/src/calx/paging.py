"""The API's three ways to page through history."""

from typing import Any

from calx.request import Request


def turn_page(request: Request[Any], page: Any) -> tuple[list[Any], Request[Any] | None]:
    """The rows of a page, and the request for the next page if there is one."""
    rows = page if isinstance(page, list) else next(each for each in page.values() if isinstance(each, list))
    params = request.params
    following: dict[str, Any] | None = None
    if isinstance(page, list) or "count" in page:
        if rows and len(rows) >= params.get("count", 1):
            following = {"offset": params.get("offset", 0) + len(rows)}
    elif page.get("continuation") not in (None, "none"):
        following = {"continuation": page["continuation"]}
    elif page.get("has_more") and rows:
        # Trades go on from the last one's time, so the gateway may forget older ones meanwhile.
        bound = "start_timestamp" if _is_ascending(params) else "end_timestamp"
        last_ms = rows[-1]["timestamp"]
        skipped = params.get("offset", 0) if params.get(bound) == last_ms else 0
        following = {bound: last_ms, "offset": skipped + sum(row["timestamp"] == last_ms for row in rows)}
    return rows, None if following is None else Request(request.method, params | following)


def _is_ascending(params: dict[str, Any]) -> bool:
    has_start = bool(params.keys() & {"start_timestamp", "start_seq", "start_id"})
    return params.get("sorting") == "asc" or (has_start and params.get("sorting") != "desc")

"""A WebSocket that reconnects, signs in again and restores its subscriptions."""

import asyncio
import contextlib
from collections.abc import Collection
from typing import Any, Protocol

from calx.errors import ApiError, CalxError, OutcomeUnknown, Unreachable
from calx.gateway import Gateway
from calx.request import Request
from calx.retry import Retry, backoff_s, is_transient, was_not_executed
from calx.session import Session

_CHANNELS_PER_REQUEST = 200


class Listener(Protocol):
    """What a stream hears about its channels."""

    def on_message(self, channel: str, data: Any) -> None: ...

    def on_lost(self) -> None: ...

    def on_restored(self, channel: str) -> None: ...

    def on_end(self, error: CalxError | None) -> None: ...


class Connection:
    """Opens on first use. A subscription is `active` while the gateway is known to have it."""

    def __init__(self, gateway: Gateway, timeout_s: float, order_timeout_s: float | None = None) -> None:
        self._gateway = gateway
        self._timeout_s = timeout_s
        self._order_timeout_s = order_timeout_s
        self._delayed_orders: set[asyncio.Event] = set()
        self._sessions_opened = 0
        self._scope = "public" if gateway.client_id is None else "private"
        self._session: Session | None = None
        self._opening: asyncio.Task[Session] | None = None
        self._keeper: asyncio.Task[None] | None = None
        self._listeners: dict[str, list[Listener]] = {}
        self._active: set[str] = set()
        self._interrupted: set[str] = set()
        self._to_unsubscribe: set[str] = set()
        self._changed = asyncio.Event()
        self._is_closed = False

    @property
    def id(self) -> int | None:
        """The number of the open session, or None."""
        return self._sessions_opened if self._session and not self._session.reader.done() else None

    async def send(self, request: Request[Any]) -> Any:
        """Returns the result. Retries with backoff until the timeout, where that is safe."""
        if request.is_cancel:
            # A cancel that overtook a delayed order would leave it working.
            for order in list(self._delayed_orders):
                await order.wait()
        retry = Retry(request, self._timeout_s, self._order_timeout_s)
        ended = asyncio.Event()
        if request.is_order and self.id is None:
            self._delayed_orders.add(ended)
        try:
            while not self._is_closed:
                try:
                    return await (await self._open()).send(request, retry.require_fresh)
                except (CalxError, OSError) as error:
                    if request.is_order:
                        self._delayed_orders.add(ended)
                    await asyncio.sleep(retry.delay_s(error))
            raise CalxError("the client is closed")
        finally:
            self._delayed_orders.discard(ended)
            ended.set()

    async def send_once(self, request: Request[Any]) -> Any:
        """One attempt on the open session. Raises `OutcomeUnknown` if it may have been executed without a result."""
        if self._session is None:
            raise Unreachable("there is no connection")
        try:
            return await self._session.send(request)
        except (CalxError, OSError) as error:
            if is_transient(error) and not was_not_executed(error):
                raise OutcomeUnknown(request.method, request.params, error) from error
            raise

    async def listen(self, channels: Collection[str], listener: Listener) -> None:
        """Returns once the gateway has subscribed all channels. Raises `ApiError` if one does not exist."""
        for channel in channels:
            self._listeners.setdefault(channel, []).append(listener)
        try:
            for part in _parts(channels):
                known = await self.send(Request(f"{self._scope}/subscribe", {"channels": part}))
                self._active.update(known if self._session and not self._session.reader.done() else [])
                if unknown := set(part) - set(known):
                    reason = f"there is no channel {min(unknown)}"
                    raise ApiError(-32602, "invalid_params", {"param": "channels", "reason": reason})
        except BaseException:
            self.forget(listener)
            raise
        if self._keeper is None or self._keeper.done():
            self._keeper = asyncio.create_task(self._keep())
        self._changed.set()

    def forget(self, listener: Listener) -> None:
        for channel, listeners in list(self._listeners.items()):
            listeners[:] = [each for each in listeners if each is not listener]
            if not listeners:
                del self._listeners[channel]
                self._interrupted.discard(channel)
                self.resubscribe(channel)

    def resubscribe(self, channel: str) -> None:
        """Ends a subscription and, if it has a listener, starts it again with a snapshot."""
        if channel in self._active:
            self._active.remove(channel)
            self._to_unsubscribe.add(channel)
            self._changed.set()

    async def close(self) -> None:
        self._is_closed = True
        self._end(None)
        for task in (self._keeper, self._opening):
            if task:
                task.cancel()
                await asyncio.gather(task, return_exceptions=True)
        if self._session:
            await self._session.close()

    async def _open(self) -> Session:
        if self._session and not self._session.reader.done():
            return self._session
        # Callers share one attempt, and one who is cancelled does not take it from the others.
        if self._opening is None or self._opening.done():
            self._opening = asyncio.create_task(self._connect())
        opening = self._opening
        await asyncio.wait([opening])
        if opening.cancelled():
            raise Unreachable("the client is closed")
        return opening.result()

    async def _connect(self) -> Session:
        self._session = await Session.open(self._gateway, self._dispatch)
        self._sessions_opened += 1
        self._session.reader.add_done_callback(lambda _: self._lose())
        return self._session

    def _lose(self) -> None:
        self._active.clear()
        self._to_unsubscribe.clear()
        self._interrupted = set(self._listeners)
        for listener in self._all_listeners():
            listener.on_lost()
        self._changed.set()

    def _dispatch(self, channel: str, data: Any) -> None:
        self._announce(channel)
        for listener in self._listeners.get(channel, []):
            listener.on_message(channel, data)

    def _announce(self, channel: str) -> None:
        if channel in self._interrupted:
            self._interrupted.remove(channel)
            for listener in self._listeners.get(channel, []):
                listener.on_restored(channel)

    async def _keep(self) -> None:
        while True:
            await self._changed.wait()
            self._changed.clear()
            delays = backoff_s()
            while self._to_unsubscribe or self._listeners.keys() - self._active:
                try:
                    await self._reconcile(await self._open())
                except (CalxError, OSError) as error:
                    if isinstance(error, CalxError) and not is_transient(error):
                        self._end(error)
                        return
                # A service's channels are missing until a restarted gateway has found the service.
                if self._listeners.keys() - self._active or self._to_unsubscribe:
                    with contextlib.suppress(asyncio.TimeoutError):
                        await asyncio.wait_for(self._changed.wait(), next(delays))
                    self._changed.clear()

    async def _reconcile(self, session: Session) -> None:
        for part in _parts(self._to_unsubscribe):
            await session.send(Request(f"{self._scope}/unsubscribe", {"channels": part}))
            self._to_unsubscribe.difference_update(part)
            self._active.difference_update(part)
        for part in _parts(self._listeners.keys() - self._active):
            try:
                known = await session.send(Request(f"{self._scope}/subscribe", {"channels": part}))
            except ApiError as error:
                if error.name != "invalid_params":
                    raise
                known = []
            for channel in known if not session.reader.done() else []:
                self._active.add(channel)
                self._announce(channel)

    def _end(self, error: CalxError | None) -> None:
        for listener in self._all_listeners():
            listener.on_end(error)
        self._listeners.clear()

    def _all_listeners(self) -> set[Listener]:
        return {listener for listeners in self._listeners.values() for listener in listeners}


def _parts(channels: Collection[str]) -> list[list[str]]:
    ordered = sorted(channels)
    return [ordered[i : i + _CHANNELS_PER_REQUEST] for i in range(0, len(ordered), _CHANNELS_PER_REQUEST)]

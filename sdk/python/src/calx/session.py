"""One WebSocket, from its opening to its loss."""

import asyncio
import itertools
from collections.abc import Callable
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, WebSocketException

from calx.errors import Unreachable
from calx.gateway import ANSWER_TIMEOUT_S, Gateway, discard_unsent_on_close
from calx.request import Request, channel_data, decode

_PING_S = 5
# The gateway rejects more than 256 unanswered commands.
_MAX_IN_FLIGHT = 200


class Session:
    """Matches answers to requests and passes on notifications. `reader` ends when the connection does."""

    def __init__(self, socket: ClientConnection, on_message: Callable[[str, Any], None]) -> None:
        self._socket = socket
        self._on_message = on_message
        self._ids = itertools.count(1)
        self._pending: dict[int, asyncio.Future[Any]] = {}
        self._in_flight = asyncio.Semaphore(_MAX_IN_FLIGHT)
        self.reader = asyncio.create_task(self._read())

    @staticmethod
    async def open(gateway: Gateway, on_message: Callable[[str, Any], None]) -> "Session":
        """Connects and signs in. Raises `Unreachable`, or an `ApiError` if the key is rejected."""
        try:
            socket = await connect(
                gateway.websocket_url,
                ssl=(gateway.ssl or True) if gateway.is_secure else None,
                proxy=None,
                max_size=None,
                ping_interval=_PING_S,
                ping_timeout=ANSWER_TIMEOUT_S,
                close_timeout=1,
            )
            discard_unsent_on_close(socket.transport.get_extra_info("socket"))
            session = Session(socket, on_message)
            try:
                if gateway.client_id is not None:
                    await session.send(Request("public/auth", gateway.login()))
            except BaseException:
                await session.close()
                raise
        except (OSError, WebSocketException, asyncio.TimeoutError) as error:
            raise Unreachable(f"cannot reach {gateway.url}: {error}") from error
        return session

    async def send(self, request: Request[Any], before_sending: Callable[[], None] = lambda: None) -> Any:
        """One attempt. Raises `Unreachable` if nothing was sent, and an `OSError` if the answer was lost."""
        async with self._in_flight:
            if self.reader.done():
                raise Unreachable("the connection is closed")
            before_sending()
            request_id = next(self._ids)
            answer = self._pending[request_id] = asyncio.get_running_loop().create_future()
            try:
                await self._socket.send(request.encode(request_id))
                await asyncio.wait([answer, self.reader], timeout=ANSWER_TIMEOUT_S, return_when="FIRST_COMPLETED")
            except ConnectionClosed as error:
                raise ConnectionError(error) from error
            finally:
                del self._pending[request_id]
        if not answer.done():
            raise ConnectionError("the connection was lost" if self.reader.done() else "the gateway is silent")
        return request.result(answer.result())

    async def _read(self) -> None:
        try:
            async for text in self._socket:
                message = decode(text)
                if message.get("method") == "subscription":
                    channel = message["params"]["channel"]
                    self._on_message(channel, channel_data(channel, message["params"]["data"]))
                elif (answer := self._pending.get(message.get("id"))) and not answer.done():
                    answer.set_result(message)
        except (ConnectionClosed, ValueError):
            pass  # Whoever waits for the reader reconnects.

    async def close(self) -> None:
        await self._socket.close()
        self.reader.cancel()

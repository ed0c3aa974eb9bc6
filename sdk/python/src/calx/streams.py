"""Subscriptions as asynchronous iterators."""

import asyncio
from abc import ABC, abstractmethod
from collections import deque
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from typing_extensions import Self

from calx.api import exchange
from calx.book import Book, BookBuilder
from calx.connection import Connection
from calx.errors import CalxError
from calx.retry import is_transient

T = TypeVar("T")
_MAX_UNREAD = 100_000


@dataclass(frozen=True)
class Message:
    """A notification of a channel."""

    channel: str
    data: Any


@dataclass(frozen=True)
class Gap:
    """The channel runs again after messages may have been lost. Reload what you derived from it."""

    channel: str


class Stream(ABC, Generic[T]):
    """Use it with `async for`. It ends when it or its client is closed, and raises if the key is rejected."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._ready = asyncio.Event()
        self._has_ended = False
        self._error: CalxError | None = None

    @abstractmethod
    async def _take(self) -> T | None: ...

    def on_message(self, channel: str, data: Any) -> None:
        self._ready.set()

    def on_lost(self) -> None:
        self._ready.set()

    def on_restored(self, channel: str) -> None:
        self._ready.set()

    def on_end(self, error: CalxError | None) -> None:
        self._has_ended, self._error = True, error
        self._ready.set()

    async def close(self) -> None:
        self._connection.forget(self)
        self.on_end(None)

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> T:
        while True:
            await self._ready.wait()
            if self._has_ended:
                raise self._error or StopAsyncIteration
            self._ready.clear()
            try:
                item = await self._take()
            except BaseException:
                self._ready.set()
                raise
            if item is not None:
                return item

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()


class MessageStream(Stream[Message | Gap]):
    """Every message in order. A reader that falls 100,000 behind gets a `Gap` in their place."""

    def __init__(self, connection: Connection) -> None:
        super().__init__(connection)
        self._unread: deque[Message | Gap] = deque()

    def on_message(self, channel: str, data: Any) -> None:
        if len(self._unread) >= _MAX_UNREAD:
            skipped = sorted({each.channel for each in self._unread})
            self._unread = deque(Gap(each) for each in skipped)
        self._unread.append(Message(channel, data))
        self._ready.set()

    def on_restored(self, channel: str) -> None:
        self._unread.append(Gap(channel))
        self._ready.set()

    async def _take(self) -> Message | Gap | None:
        if len(self._unread) > 1:
            self._ready.set()
        return self._unread.popleft() if self._unread else None


class BookStream(Stream[Book]):
    """The latest book, whenever it has changed. A slow reader skips states, and never falls behind."""

    def __init__(self, connection: Connection, builder: BookBuilder) -> None:
        super().__init__(connection)
        self._builder = builder

    def on_message(self, channel: str, data: Any) -> None:
        self._builder.apply(data)
        if not self._builder.is_live:
            self._connection.resubscribe(channel)
        self._ready.set()

    def on_lost(self) -> None:
        self._builder.clear()
        self._ready.set()

    async def _take(self) -> Book:
        return self._builder.book()


class AccountStream(Stream[exchange.Changes]):
    """Changed orders, new trades and all positions. Each trade comes once, even across a reconnection.

    Notifications only say when to ask. The data comes from `calx.get_changes`, which goes on from a sequence number.
    """

    def __init__(self, connection: Connection, since: int) -> None:
        super().__init__(connection)
        self._since = since
        self._ready.set()

    def on_lost(self) -> None:
        """There is nothing to ask until the channel is restored."""

    async def _take(self) -> exchange.Changes | None:
        try:
            changes: exchange.Changes = await self._connection.send(exchange.get_changes(since=self._since))
        except CalxError as error:
            if not is_transient(error):
                raise
            await asyncio.sleep(1)
            self._ready.set()
            return None
        self._since = max(self._since, changes["sequence"])
        changes["trades"].reverse()
        return changes

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ChannelHub } from '../../src/services/rpc/ChannelHub';
import { RpcClient } from '../../src/services/rpc/RpcClient';
import { createTradesService } from '../../src/services/trades/tradesService';
import { FakeSocket } from './FakeSocket';
import { h100 } from './stubExchange';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', FakeSocket);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('the tape holds its past trades once it is answered, so that the chart does not add them again', async () => {
  const rpc = new RpcClient('ws://exchange');
  const tape = createTradesService(rpc, new ChannelHub(rpc));
  const lengthsWhenAnswered = new Set<number>();
  tape.store.subscribe(({ answered, trades }) => {
    if (answered) lengthsWhenAnswered.add(trades.length);
  });
  rpc.start();
  FakeSocket.last.goLive();
  tape.follow(h100);
  await vi.advanceTimersByTimeAsync(500);

  const [request] = FakeSocket.last.requests('public/get_last_trades_by_instrument');
  FakeSocket.last.say({
    id: request?.id,
    result: { trades: [{ trade_id: '1', price: 2.5, amount: 3, timestamp: 5 }] },
  });
  await vi.advanceTimersByTimeAsync(500);

  expect([...lengthsWhenAnswered]).toEqual([1]);
  rpc.stop();
});

import { act, renderHook } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { notices } from '../../src/screens/notices/noticesStore';
import { useOpening } from '../../src/screens/shared/useOpening';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';
import { RpcError, TIMED_OUT } from '../../src/services/rpc/RpcError';
import { untilQuoted } from '../../src/services/venue/opening';

afterEach(() => notices.setState({ list: [] }));

/** A form in a market of this phase. When asked anew, the venue says that it has closed. */
function formIn(phase: string, isDemo = true) {
  const store = createStore<object>(() => ({ phases: { COMPUTE: phase }, pace: isDemo ? {} : null }));
  const setPhases = (phases: object) => Promise.resolve(store.setState({ phases }));
  const exchange = { venue: { store, reload: () => setPhases({ COMPUTE: 'closed' }) } } as unknown as Exchange;
  const wrapper = ({ children }: { children: ReactNode }) => (
    <ExchangeContext value={exchange}>{children}</ExchangeContext>
  );
  const { result, unmount } = renderHook(useOpening, { wrapper });
  const send = vi.fn(() => Promise.resolve('placed'));
  const outcomes: unknown[] = [];
  const record = (outcome: unknown) => outcomes.push(outcome);
  const submit = (joinsAuction: boolean) => {
    result.current.whenOpen({ product: 'H100', joinsAuction }, send).then(record, record);
  };
  return {
    send,
    outcomes,
    unmount,
    isWaiting: () => result.current.isWaiting,
    click: (joinsAuction = false) => act(() => Promise.resolve(submit(joinsAuction))),
    enter: (next: string) => act(() => setPhases({ COMPUTE: next })),
    disconnect: () => act(() => setPhases({})),
  };
}

it('two clicks during the close wait through the auction, and send one order', async () => {
  const form = formIn('closed');
  await form.click();
  await form.click();
  await form.enter('auction');
  expect([form.isWaiting(), form.send.mock.calls.length]).toEqual([true, 0]);
  await form.enter('open');
  await form.enter('closing');
  expect([form.isWaiting(), form.send.mock.calls.length, form.outcomes]).toEqual([false, 1, [null, 'placed']]);
});

it.each([
  ['a real venue', 'closed', false],
  ['a halted demo', 'halted', true],
  ['a demo in its auction', 'auction', true],
])('%s gets a resting limit order at once', async (_, phase, isDemo) => {
  const form = formIn(phase, isDemo);
  await form.click(true);
  expect(form.outcomes).toEqual(['placed']);
});

it.each(['unmount', 'disconnect'] as const)('nothing is sent after: %s', async (event) => {
  const form = formIn('closed');
  await form.click();
  await form[event]();
  await form.enter('open');
  expect([form.send.mock.calls.length, form.outcomes]).toEqual([0, [null]]);
});

it('an order that the close overtakes waits, but one with an unknown result is never repeated', async () => {
  const form = formIn('closing');
  form.send.mockRejectedValueOnce(new RpcError(10041, 'settlement_in_progress', { reason: 'MARKET_CLOSED' }));
  await form.click();
  expect(form.isWaiting()).toBe(true);
  await form.enter('open');
  const lost = new RpcError(TIMED_OUT, 'timed out');
  form.send.mockRejectedValueOnce(lost);
  await form.click();
  expect(form.outcomes).toEqual(['placed', lost]);
});

it('a market order to buy waits for the first ask after the opening', async () => {
  const call = vi.fn().mockResolvedValueOnce({ best_bid_price: 3.4 }).mockResolvedValue({ best_ask_price: 3.5 });
  const target = { product: 'H100', takes: { name: 'H100-31DEC26', side: 'buy' } } as const;
  expect(await untilQuoted({ call, subscribe: vi.fn() }, target, new AbortController().signal)).toBe(true);
  expect(call).toHaveBeenCalledTimes(2);
});

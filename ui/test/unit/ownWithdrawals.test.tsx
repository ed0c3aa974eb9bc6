import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { OwnWithdrawals } from '../../src/screens/access/OwnWithdrawals';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';
import { withStableRequestIds } from '../../src/services/rpc/requestIds';
import { RpcError } from '../../src/services/rpc/RpcError';

/** Fails the first withdrawal, and returns the request ids of all. */
function show(failure: RpcError) {
  const ids: (string | undefined)[] = [];
  const call = (method: string, params: { request_id?: string }) =>
    method === 'private/withdraw' && ids.push(params.request_id) === 1
      ? Promise.reject(failure)
      : Promise.resolve({ data: [] });
  const exchange = {
    api: { call: withStableRequestIds(call as Exchange['api']['call']) },
    account: { store: createStore(() => ({ balances: [] })) },
    session: { store: createStore(() => ({})) },
    services: createStore(() => ({ available: {} })),
    link: createStore(() => ({ state: 'live' })),
    venue: { store: createStore(() => ({})) },
  } as unknown as Exchange;
  render(
    <ExchangeContext value={exchange}>
      <OwnWithdrawals banks={[{ id: '1', address: 'bank', registered: true, usable_at: 0 }]} />
    </ExchangeContext>,
  );
  return ids;
}

async function withdraw() {
  if (!screen.queryByRole('form')) fireEvent.click(await screen.findByText('Withdraw'));
  fireEvent.change(screen.getByLabelText('Amount (USD)'), { target: { value: '5' } });
  fireEvent.submit(screen.getByRole('form'));
  await screen.findByText(/→ bank/);
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(screen.queryByText(/→ bank/)).toBeNull());
}

it('a withdrawal keeps its id until it has succeeded', async () => {
  const ids = show(new RpcError(13_888, 'timed_out'));
  await withdraw();
  await withdraw();
  await waitFor(() => expect(screen.queryByRole('form')).toBeNull());
  await withdraw();
  expect(ids.map((id) => id === ids[0])).toEqual([true, true, false]);
});

it('a rejected withdrawal is repeated under a new id', async () => {
  const ids = show(new RpcError(10_009, 'not_enough_funds'));
  await withdraw();
  await withdraw();
  expect(new Set(ids).size).toBe(2);
});

it('a venue that takes no id gets the withdrawal without one', async () => {
  const ids = show(new RpcError(10_033, 'not_implemented'));
  await withdraw();
  expect(ids).toEqual([expect.any(String), undefined]);
});

import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { ShownFutures, type Futures } from '../../src/screens/hedge/shownFutures';
import type { Plan } from '../../src/screens/hedge/usePlan';
import { WaitOffer } from '../../src/screens/hedge/ways/WaitOffer';
import { Ways } from '../../src/screens/hedge/ways/Ways';
import { show } from './showWithAnswers';

const months = ['2027-01', '2027-02'];
const plan = { product: 'H100', side: 'buy', months, planned: months.map((month) => ({ month, lots: 10 })) } as Plan;
const capped = { kind: 'capped', price: 2.5, cash_now: 7_338, cash_at_worst: 7_338, low: 2, high: 3 };
const trade = { trades: [{ instrument_name: 'H100.CAP250-29JAN27', amount: 10 }], swap_months: 2 };

const order = { instrument_name: 'H100-29JAN27', amount: 10, price: 2.56 };

async function press(label: string, price: number) {
  const call = show(() => <Ways plan={plan} />, {
    compare_hedges: {
      currency: 'USD',
      move: 0.3,
      ways: [capped, { ...capped, kind: 'waiting_futures', orders: [order] }],
    },
    get_capped_exits: { exits: [{ currency: 'USD', cash: -7_000, trade }], waiting: [{ signature: '7' }] },
    prepare_capped_hedge: { price, trade },
  });
  fireEvent.click(await screen.findByText(label));
  fireEvent.submit(screen.getByRole('form'));
  return call;
}

it.each(['Open', 'Close out'])('%s trades all months in one call', async (label) => {
  const call = await press(label, 2.5);
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/execute_block_trade', trade));
});

it.each([
  ['Place orders', 'private/buy', order],
  ['Withdraw', 'private/invalidate_block_trade_signature', { signature: '7' }],
])('%s calls %s', async (label, method, params) => {
  const call = await press(label, 2.5);
  await waitFor(() => expect(call).toHaveBeenCalledWith(method, params));
});

it('a size that costs more at once is offered as resting orders', async () => {
  const ways = [
    { kind: 'futures', price: 2.72 },
    { kind: 'waiting_futures', price: 2.56, orders: [order] },
  ];
  const call = show(() => <WaitOffer plan={plan} />, { compare_hedges: { currency: 'USD', ways } });
  fireEvent.click(await screen.findByText('Place orders'));
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/buy', order));
});

it('a price that was not shown is not traded', async () => {
  const call = await press('Open', 2.51);
  await screen.findByText(/price has changed/);
  expect(call).not.toHaveBeenCalledWith('private/execute_block_trade', trade);
});

it('the futures have the figures of the card, and no empty column of actions', async () => {
  const card = {
    legs: [order, order],
    price: 2.6,
    cash: { now: { total: 100 }, afterMove: { total: 200 } },
  } as Futures;
  show(
    () => (
      <ShownFutures value={card}>
        <Ways plan={plan} />
      </ShownFutures>
    ),
    {
      compare_hedges: { currency: 'USD', move: 0.3, ways: [{ ...capped, kind: 'futures' }] },
      get_capped_exits: { exits: [], waiting: [] },
    },
  );
  expect((await screen.findByText('Futures')).closest('tr')!.textContent).toContain('$2.60$100$200');
  expect(screen.queryByText('Actions')).toBeNull();
});

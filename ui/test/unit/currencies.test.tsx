import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { costOf, CurrencyQuotes } from '../../src/sections/finance/Currencies';
import { show } from './showWithAnswers';

const QUOTE = {
  id: 7,
  state: 'open',
  own: false,
  currency: 'USD',
  amount: 5000,
  price_currency: 'EUR',
  rate: 0.921234,
};

test('a price is rounded up to a cent, and an exact one is not', () => {
  expect([costOf(1000, 0.921234), costOf(100, 1.1), costOf(0.01, 0.000001)]).toEqual([921.24, 110, 0.01]);
});

test('a buyer sees the price first, and allows it in the currency that it pays', async () => {
  const call = show(CurrencyQuotes, {
    get_currency_quotes: [QUOTE],
    get_info: { agent_id: 14, currency: 'USD' },
    get_holds: [{ agent_id: 14, currency: 'USD', allowance: 50 }],
  });
  fireEvent.click(await screen.findByRole('button', { name: 'Buy' }));
  const dialog = within(await screen.findByRole('dialog'));
  fireEvent.change(dialog.getByLabelText('Amount'), { target: { value: '1000' } });
  fireEvent.click(dialog.getByRole('button', { name: 'Buy' }));
  await dialog.findByText(/921\.24 EUR/);
  fireEvent.submit(document.querySelector('form')!);

  await waitFor(() =>
    expect(call).toHaveBeenCalledWith(
      'private/finance.buy_currency',
      expect.objectContaining({ quote_id: 7, amount: 1000 }),
    ),
  );
  expect(call).toHaveBeenCalledWith('private/calx.set_allowance', { agent_id: 14, currency: 'EUR', amount: 922 });
});

import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { StoredBook } from '../../src/screens/hedge/desk/StoredBook';
import { show } from './showWithAnswers';

const book = {
  entries: [{ reference: 'cap', product: 'H100', type: 'average_call', quantity: 47_616 }],
  values: [{ name: 'cap', value: 1_234.5 }],
  totals: [{ currency: 'USD', alerts: ['open_hours'] }],
  limits: { open_hours: 100 },
  parts: [],
  stress: [],
  months: [],
  history: [],
  notes: [],
};

it('shows the stored book, and keeps the other limits when one is set', async () => {
  const call = show(StoredBook, { get_book: book, set_book_limits: {} });
  for (const text of ['cap', 'Average-price call', '1,234.5', 'The book exceeds a limit.'])
    await screen.findByText(text);
  fireEvent.change(screen.getByLabelText('Cash need'), { target: { value: '50,000' } });
  fireEvent.submit(screen.getByRole('form'));
  const limits = { cash_need: 50_000, open_hours: 100 };
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/analytics.set_book_limits', limits));
});

import { fireEvent, render } from '@testing-library/react';
import type { ComponentType } from 'react';
import { expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { NoticesView } from '../../src/sections/risk/NoticesView';
import type { Change, Report } from '../../src/sections/risk/report';
import { RiskPage } from '../../src/sections/risk/RiskView';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';

const rise: Change = {
  change_id: 7,
  kind: 'scan_range',
  subject: 'H100',
  before: '0.1000',
  after: '0.3000',
  reason: 'volatility',
  state: 'proposed',
  extra_margin: 4000,
};

function show(View: ComponentType, answer: object) {
  const call = vi.fn((method: string) => Promise.resolve(method === 'private/calx.get_guarantees' ? [] : answer));
  const account = { store: createStore(() => ({ balances: [] })) };
  const exchange = { api: { call }, account } as unknown as Exchange;
  const page = render(
    <ExchangeContext value={exchange}>
      <View />
    </ExchangeContext>,
  );
  return { call, page };
}

it('an operator approves a rise, and sees a member in arrears', async () => {
  const contributions = [{ account_id: 1, currency: 'USD', required: 63000, paid: 8000 }];
  const fund = { currency: 'USD', date: '2027-01-05', uncovered: 9, size: 10, collected: 8, covers_two: false };
  const report: Report = {
    proposals: [rise],
    changes: [],
    products: [],
    funds: [{ ...fund, scenarios: [], contributions }],
    ratings: [],
    alerts: [],
  };
  const { call, page } = show(() => <RiskPage name="fund" />, report);

  await page.findByText('30.00 %');
  fireEvent.click(page.getByText('Approve'));
  expect(call).toHaveBeenCalledWith('private/risk.decide', { change_id: 7, approve: true });
  expect(page.getByText('8,000.00').className).toBe('down');
  page.unmount();
});

it('a member reads what a rise will cost', async () => {
  const { page } = show(NoticesView, { announced: [rise], scan_ranges: {}, contributions: [] });
  expect((await page.findByText('Scan range H100')).closest('tr')?.textContent).toContain('4,000.00');
  page.unmount();
});

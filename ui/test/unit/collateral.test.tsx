import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { CollateralFacts } from '../../src/screens/balance/CollateralFacts';
import { marginUsed } from '../../src/services/account/marginUsed';
import { parseBalance } from '../../src/services/account/records';
import { createOverviewService } from '../../src/services/operate/overviewService';
import type { RpcClient } from '../../src/services/rpc/RpcClient';

const cash = {
  currency: 'USD',
  equity: 1_000,
  margin_balance: 1_000,
  initial_margin: 500,
  maintenance_margin: 500,
  collateral: [],
};
// 10,000 at 0.98 less 0.5 % are 9,751, of which a limit lets 4,000 count.
const bills = { name: 'US-BILL', amount: 10_000, currency: 'USD', price: 0.98, haircut: 0.005, value: 9_751 };
const pledged = {
  ...cash,
  margin_balance: 5_000,
  initial_margin: 2_000,
  maintenance_margin: 2_000,
  collateral: [bills],
};

const shown = (summary: typeof pledged) =>
  [...render(<CollateralFacts balance={parseBalance(summary)!} />).container.children].map((cell) => cell.textContent);

it('the balance names each holding, and what of them counts', () => {
  expect(shown(pledged)).toEqual([
    'US-BILL 10,000.00 USD, haircut 0.50%',
    '9,751.00',
    'Collateral counted',
    '4,000.00',
    'Equity and collateral',
    '5,000.00',
  ]);
  expect(shown(cash)).toEqual([]);
});

it('margin is a part of equity and collateral, for its owner and for operators', async () => {
  const broke = { ...cash, equity: -1, margin_balance: -1 };
  expect(marginUsed(parseBalance(pledged)!)).toBe(0.4);
  const overview = createOverviewService({
    call: () => Promise.resolve([broke, pledged, cash]),
  } as unknown as RpcClient);
  expect((await overview.accounts()).map(({ used }) => used)).toEqual([null, 0.5, 0.4]);
});

import { expect, it } from 'vitest';
import { totalHistory } from '../../src/sections/home/history';
import type { Wealth } from '../../src/sections/home/summary';

const ledger = (...totals: number[]) =>
  ({ currency: 'USD', history: totals.map((total, at) => ({ date: `2027-01-1${at}`, total })) }) as Wealth;
const day = (at: number, total: number, loans_and_units: number, currency = 'USD') => ({
  ...{ currency, date: `2027-01-1${at}`, total, loans_and_units },
});
const totals = (days: { total: number }[]) => days.map(({ total }) => total);

it('a purchase of units is no dip, and a date with unknown units is left out', () => {
  const stored = [day(0, 1000, 0), day(1, 1000, 250), day(1, 40, 40, 'EUR'), day(3, 999, 249)];
  expect(totals(totalHistory(ledger(1000, 750, 750, 750), stored, 260))).toEqual([1000, 1000, 1010]);
  expect(totals(totalHistory(ledger(1000, 750, 750, 750), stored))).toEqual([1000, 1000, 999]);
});

it('an account without loans and units keeps the dates before they were stored', () => {
  expect(totals(totalHistory(ledger(900, 950, 1000), [day(1, 950, 0)], 0))).toEqual([900, 950, 1000]);
});

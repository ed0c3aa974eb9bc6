import type { Side } from '../../../services/account/records';
import type { Plan } from '../usePlan';

export interface Need {
  product: string;
  direction: Side;
  amount: number;
  first_month: string;
  months: number;
}

export interface Way {
  kind: 'futures' | 'capped' | 'contract';
  price: number;
  cash_now: number;
  cash_at_worst: number;
  low?: number;
  high?: number;
  obstacle?: string;
}

export interface Comparison {
  currency: string;
  move: number;
  ways: Way[];
}

export interface CappedOffer {
  currency: string;
  price: number;
  /** Negative if the trade frees cash. */
  cash: number;
  trade: { trades: [{ instrument_name: string; amount: number }]; swap_months: number };
  obstacle?: string;
}

export const PAUSE_MS = 5_000;
export const EXECUTE = 'private/execute_block_trade';
const MAX_MONTHS = 24;

/** The plan as one size over consecutive months; null if it is not that. */
export function needOf({ product, side, planned, months }: Plan): Need | null {
  const [first] = planned;
  if (!first || planned.length > MAX_MONTHS) return null;
  const start = months.indexOf(first.month);
  return planned.every(({ lots, month }, at) => lots === first.lots && month === months[start + at])
    ? { product, direction: side, amount: first.lots, first_month: first.month, months: planned.length }
    : null;
}

import type { Side } from '../../../services/account/records';
import type { Futures } from '../shownFutures';
import type { Plan } from '../usePlan';

export interface Need {
  product: string;
  direction: Side;
  amount: number;
  first_month: string;
  months: number;
}

export interface Way {
  kind: 'futures' | 'capped' | 'contract' | 'waiting_futures';
  price: number;
  cash_now: number;
  cash_at_worst: number;
  low?: number;
  high?: number;
  /** It trades when the next day's prices arrive. */
  waits: boolean;
  orders: { instrument_name: string; amount: number; price: number }[];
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
  waits: boolean;
  trade: { trades: [{ instrument_name: string; amount: number }]; swap_months: number };
  obstacle?: string;
}

export interface WaitingHedge {
  signature: string;
  instrument_name: string;
  amount: number;
  months: number;
}

export const PAUSE_MS = 5_000;
const MAX_MONTHS = 24;

/** The method that takes an offer's trade. */
export const methodOf = ({ waits }: CappedOffer) =>
  waits ? 'private/verify_block_trade' : 'private/execute_block_trade';

/** Gives the futures the card's figures, unless the card covers only a part of the need. */
export function withShownFutures(way: Way, need: Need, { legs, price, cash }: Futures): Way {
  const lots = legs.reduce((sum, leg) => sum + leg.amount, 0);
  if (way.kind !== 'futures' || !cash || lots !== need.amount * need.months) return way;
  return {
    ...way,
    cash_now: cash.now.total,
    cash_at_worst: cash.afterMove.total,
    ...(price !== null && { price, obstacle: undefined }),
  };
}

/** The plan as one size over consecutive months; null if it is not that. */
export function needOf({ product, side, planned, months }: Plan): Need | null {
  const [first] = planned;
  if (!first || planned.length > MAX_MONTHS) return null;
  const start = months.indexOf(first.month);
  return planned.every(({ lots, month }, at) => lots === first.lots && month === months[start + at])
    ? { product, direction: side, amount: first.lots, first_month: first.month, months: planned.length }
    : null;
}

import type { Instrument } from '../../services/instruments/Instrument';
import type { Offer } from '../../services/hedge/hedgeService';
import { hoursOf, type PlannedMonth } from './plan';

/** What the book holds for one month of a plan. */
export interface PricedMonth extends PlannedMonth {
  /** Lots that could be had now, at most as many as are planned. */
  thereLots: number;
  /** Price times lots of these, in ticks. */
  costTicks: number;
  /** The worst price that an order may trade at; null when nobody offers anything. */
  limitTicks: number | null;
}

export interface Totals {
  /** GPU-hours that the book holds, and that were planned. */
  hours: number;
  plannedHours: number;
  /** In the currency of the contracts. */
  cost: number;
  /** Average price of a GPU-hour; null when the book holds nothing. */
  price: number | null;
}

/**
 * Prices may move while somebody reads the list of orders: by how much they may without the order missing them.
 * `risk.compare_hedges` allows the same, so that both state the same cash.
 */
const LEEWAY_PERCENT = 1;
const LEAST_LEEWAY_TICKS = 2;

/** Walks through the offers, best first, until the planned lots are there. */
export function priceMonth(month: PlannedMonth, offers: Offer[], side: 'buy' | 'sell'): PricedMonth {
  let thereLots = 0;
  let costTicks = 0;
  let worstTicks: number | null = null;
  for (const { ticks, lots } of offers) {
    if (thereLots === month.lots) break;
    const taken = Math.min(lots, month.lots - thereLots);
    thereLots += taken;
    costTicks += taken * ticks;
    worstTicks = ticks;
  }
  const limitTicks = worstTicks === null ? null : withLeeway(worstTicks, side, month.instrument);
  return { ...month, thereLots, costTicks, limitTicks };
}

function withLeeway(ticks: number, side: 'buy' | 'sell', { tickSize, baseTickSize = tickSize }: Instrument): number {
  const base = Math.round(baseTickSize / tickSize);
  const leeway = base * Math.max(LEAST_LEEWAY_TICKS, Math.ceil((Math.abs(ticks) * LEEWAY_PERCENT) / (100 * base)));
  return side === 'buy' ? ticks + leeway : Math.max(1, ticks - leeway);
}

/** Price times lots, in ticks, as money. */
export const moneyOf = (costTicks: number, { contractSize, tickSize }: Instrument): number =>
  costTicks * contractSize * tickSize;

export function totalsOf(months: PricedMonth[]): Totals {
  const sum = (value: (month: PricedMonth) => number) => months.reduce((total, month) => total + value(month), 0);
  const hours = sum((month) => month.thereLots * month.instrument.contractSize);
  const cost = sum((month) => moneyOf(month.costTicks, month.instrument));
  return { hours, plannedHours: sum(hoursOf), cost, price: hours === 0 ? null : cost / hours };
}

import type { Side } from '../../services/account/records';
import type { HedgeOrder, Terms } from '../../services/hedge/hedgeService';
import { newOrderId } from '../../services/rpc/requestIds';
import type { PricedMonth } from './quote';

/** The orders for what the books hold: several where a month needs more than one order may hold. */
export function ordersOf(months: PricedMonth[], side: Side, terms: Record<string, Terms>): HedgeOrder[] {
  return months.flatMap(({ instrument, thereLots: lots, limitTicks }) => {
    if (limitTicks === null) return [];
    const largest = terms[instrument.name]?.largestOrder ?? lots;
    return Array.from({ length: Math.ceil(lots / largest) }, (_, at) => ({
      id: newOrderId(),
      instrument,
      side,
      lots: Math.min(largest, lots - at * largest),
      limitTicks,
    }));
  });
}

/** Fees of an order: for its trades, and when the month is over. */
export function feeOf({ instrument, lots }: HedgeOrder, terms: Record<string, Terms>): number {
  const known = terms[instrument.name];
  return known ? lots * (known.fee + known.feeAtEnd) : 0;
}

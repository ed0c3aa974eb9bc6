import { createContext } from 'react';
import { useStore } from 'zustand';
import { legOf, type Cash, type CashLeg } from '../../services/hedge/hedgeService';
import { basket } from './basketStore';
import { ordersOf } from './orders';
import { useCash } from './useCash';
import type { Quote } from './useQuote';

/** The futures on the card. */
export interface Futures {
  legs: CashLeg[];
  /** Of a GPU-hour; null if nobody offers any. */
  price: number | null;
  cash: Cash | null;
}

/** Every table that shows the card's futures takes their figures from here, since two readings of a moving market differ. */
export const ShownFutures = createContext<Futures>({ legs: [], price: null, cash: null });

function legsOf({ months, side, terms, totals }: Quote): CashLeg[] {
  if (totals.price !== null) return ordersOf(months, side, terms).map(legOf);
  return months
    .filter(({ lots }) => lots > 0)
    .map(({ instrument, lots }) => ({ instrument_name: instrument.name, direction: side, amount: lots }));
}

/** The figures of the orders under review, or else of the quote. */
export function useFutures(quote: Quote | null): Futures {
  const { stage, lines } = useStore(basket);
  const quoted = quote ? legsOf(quote) : [];
  const legs = stage === 'review' ? lines.map(({ order }) => legOf(order)) : quoted;
  return { legs, price: quote?.totals.price ?? null, cash: useCash(legs) };
}

import { useStore } from 'zustand';
import { ONCE, usePolled } from '../../kit';
import { useExchange } from '../../services/context';

const DAY_MS = 86_400_000;
const PRICE_DIGITS = 3;

/** Returns a function that gives the date so many days after the venue's today, as `2027-01-15`. */
export function useDateAfter(): (days: number) => string {
  const today = useStore(useExchange().venue.store, ({ clock }) => Math.floor((clock?.venueMs ?? Date.now()) / DAY_MS));
  return (days) => new Date((today + days) * DAY_MS).toISOString().slice(0, 'yyyy-mm-dd'.length);
}

/** A model's last fixing, rounded as a person would type it; undefined if the venue has none. */
export function useIndexPrice(model: string): number | undefined {
  const isListed = useStore(useExchange().venue.store, ({ productIds }) => model in productIds);
  const params = isListed ? { index_name: model } : null;
  const price = usePolled<{ index_price: number | null }>('public/get_index_price', params, ONCE).value?.index_price;
  return price ? Number(price.toPrecision(PRICE_DIGITS)) : undefined;
}

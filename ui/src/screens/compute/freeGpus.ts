import type { Offer } from './types';

/** The free GPUs of a price list. Running offers and resales have no capacity: their GPUs are those of a cluster's own row. */
export function freeGpus(offers: Pick<Offer, 'capacity' | 'available'>[]): number {
  return offers.filter(({ capacity }) => capacity > 0).reduce((sum, { available }) => sum + available, 0);
}

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useExchange, useLinkState } from '../../services/context';
import type { Instrument } from '../../services/instruments/Instrument';
import { chainsOf, type Chain } from '../../services/options/chain';
import { stageOf } from '../../services/venue/venueService';

/** The options of a product or of `any`, fetched again with each date and phase, since strikes are listed between the two; null until they are there. */
export function useListedOptions(product: string): Instrument[] | null {
  const { options, venue } = useExchange();
  const live = useLinkState() === 'live';
  const stage = useStore(venue.store, stageOf);
  const [listed, setListed] = useState<{ product: string; list: Instrument[] } | null>(null);

  useEffect(() => {
    if (!live) return;
    let current = true;
    const keep = (list: Instrument[]) => current && setListed({ product, list });
    // A failed refresh leaves the last list standing.
    const keepLast = () => current && setListed((last) => (last?.product === product ? last : { product, list: [] }));
    void options.listed(product).then(keep, keepLast);
    return () => {
      current = false;
    };
  }, [options, product, live, stage]);

  return listed?.product === product ? listed.list : null;
}

/** The option chains of a product; null until they are there. */
export function useChains(product: string): Chain[] | null {
  const list = useListedOptions(product);
  return useMemo(() => list && chainsOf(list), [list]);
}

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useExchange } from '../../services/context';

/** The names of the spreads that trade by their legs, asked for anew when other contracts are listed; none until they are known. */
export function useSpreads(): Map<string, string> {
  const { instruments } = useExchange();
  const list = useStore(instruments.store, (state) => state.list);
  const [spreads, setSpreads] = useState<Map<string, string>>(() => new Map());
  useEffect(() => {
    let left = false;
    instruments.spreads().then(
      (listed) => left || setSpreads(listed),
      () => {},
    );
    return () => void (left = true);
  }, [instruments, list]);
  return spreads;
}

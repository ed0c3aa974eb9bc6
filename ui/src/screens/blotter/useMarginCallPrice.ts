import { useStore } from 'zustand';
import type { Position } from '../../services/account/records';
import { useExchange } from '../../services/context';
import { marginCallPrice } from '../../services/account/marginCall';

/** At which price of its contract a position would have used up the account's free money. */
export function useMarginCallPrice(): (position: Position) => number | null {
  const { account, instruments } = useExchange();
  const byName = useStore(instruments.store, (state) => state.byName);
  const balances = useStore(account.store, (state) => state.balances);
  return (position) => {
    const instrument = byName[position.instrument];
    const money = balances.find(({ currency }) => currency === instrument?.settlementCurrency);
    const lots = position.netLots ?? position.lots;
    return instrument && money && lots ? marginCallPrice({ ...position, lots }, instrument, money) : null;
  };
}

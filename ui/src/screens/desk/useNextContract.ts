import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useExchange, useSelectedInstrument } from '../../services/context';
import { quick } from '../book/quickOrder';
import { notify } from '../notices/noticesStore';

/**
 * Moves on to a later month when the selected contract expires in a demo with a tour. With real money only the trader does
 * that, since an order must not go to a contract that they have not chosen.
 */
export function useNextContract(): void {
  const { t } = useTranslation();
  const { instruments, venue } = useExchange();
  const hasTour = useStore(venue.store, (state) => state.hasTour);
  const selected = useSelectedInstrument();
  useEffect(() => {
    if (!hasTour || !selected?.expired) return;
    const futures = instruments.store.getState().list.filter(({ product }) => product === selected.product);
    const next = instruments.pickOpening(futures);
    if (!next) return;
    quick.setState({ armed: false });
    void instruments.select(next.name);
    notify(t('ticket.expired.movedOn', { instrument: selected.name }), 'warn');
  }, [hasTour, selected, instruments, t]);
}

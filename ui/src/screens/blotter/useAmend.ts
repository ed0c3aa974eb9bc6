import { useState } from 'react';
import { useExchange } from '../../services/context';
import type { Order } from '../../services/account/records';
import { fromTicks, priceText, toTicks } from '../../services/instruments/ticks';
import { notify } from '../notices/noticesStore';
import { useOpening } from '../shared/useOpening';
import { readLots, readPrice } from '../ticket/readNumbers';
import { useMisreadText } from '../ticket/useMisreadText';
import { useAct } from './useAct';

/** An order that is being changed in the list, as typed. */
export interface Draft {
  id: string;
  /** Null for an order whose price cannot be changed. */
  price: string | null;
  lots: string;
}

/** Changing one order at a time in the list. A refused change leaves the order as it was. */
export function useAmend() {
  const [draft, setDraft] = useState<Draft | null>(null);
  const { trading, instruments } = useExchange();
  const act = useAct();
  const { whenOpen } = useOpening();
  const misreadText = useMisreadText();
  const instrumentOf = (order: Order) => instruments.store.getState().byName[order.instrument];

  const begin = (order: Order) => {
    const tickSize = instrumentOf(order)?.tickSize;
    if (tickSize === undefined) return;
    const fixed = order.price === null || order.type.endsWith('market');
    const price = fixed ? null : priceText(toTicks(order.price!, tickSize), tickSize);
    setDraft({ id: order.id, price, lots: String(order.lots) });
  };

  const save = (order: Order) => {
    const instrument = instrumentOf(order);
    if (!draft || !instrument) return;
    const lots = readLots(draft.lots, instrument, 'lots');
    const price = draft.price === null ? null : readPrice('price', draft.price, instrument);
    const wrong = !lots.ok ? lots.misread : price && !price.ok ? price.misread : null;
    if (wrong) {
      notify(misreadText(wrong, instrument), 'warn');
      return;
    }
    setDraft(null);
    const to = {
      ...(lots.ok && lots.value !== order.lots && { lots: lots.value }),
      ...(price?.ok && { price: fromTicks(price.value, instrument.tickSize) }),
    };
    if (to.lots !== undefined || (to.price !== undefined && to.price !== order.price)) {
      act(whenOpen({ product: instrument.product, joinsAuction: true }, () => trading.amend(order.id, to)));
    }
  };

  return { draft, setDraft, begin, save, stop: () => setDraft(null) };
}

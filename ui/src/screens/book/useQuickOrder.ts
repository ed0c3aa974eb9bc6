import { useTranslation } from 'react-i18next';
import { useFormat } from '../../format/useFormat';
import type { Side } from '../../services/account/records';
import { useExchange } from '../../services/context';
import type { Instrument } from '../../services/instruments/Instrument';
import { priceText } from '../../services/instruments/ticks';
import { settings } from '../../services/settings/settings';
import { useAct } from '../blotter/useAct';
import { notify } from '../notices/noticesStore';
import { useOpening } from '../shared/useOpening';
import { readLots } from '../ticket/readNumbers';
import { ASK_ABOVE_LOTS } from '../ticket/readTicket';
import { pickPrice, ticket } from '../ticket/ticketStore';
import { quick } from './quickOrder';

/**
 * What a price of the ladder does when it is chosen: armed it sends an order of the ticket's size, else it writes one into the
 * ticket. An order that the ticket would ask about again is written there too.
 */
export function useQuickOrder(instrument: Instrument | null): (side: Side, ticks: number) => void {
  const { t } = useTranslation();
  const format = useFormat();
  const { trading, session } = useExchange();
  const act = useAct();
  const { whenOpen } = useOpening();

  return (side, ticks) => {
    if (!instrument || instrument.expired) return;
    const lots = readLots(ticket.getState().lots, instrument, settings.getState().quantities);
    const signedIn = session.store.getState().status === 'signedIn';
    if (!quick.getState().armed || !signedIn || !lots.ok || lots.value > ASK_ABOVE_LOTS) {
      ticket.setState({ side, linkedOrderId: null });
      pickPrice(priceText(ticks, instrument.tickSize));
      return;
    }
    const order = { instrument, side, lots: lots.value, priceTicks: ticks, postOnly: false } as const;
    const place = () =>
      trading.place({ ...order, timeInForce: 'good_til_cancelled' }).then(({ filledLots }) => {
        // What trades is told as a fill.
        if (filledLots >= lots.value) return;
        const values = { lots: format.lots(lots.value - filledLots), price: format.ticks(ticks, instrument) };
        notify(t(side === 'buy' ? 'book.quickBuy' : 'book.quickSell', values), side);
      });
    act(whenOpen({ product: instrument.product, joinsAuction: true }, place));
  };
}

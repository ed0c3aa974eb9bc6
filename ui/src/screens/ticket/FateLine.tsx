import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import type { NewOrder } from '../../services/account/tradingService';
import { useExchange } from '../../services/context';
import { toTicks } from '../../services/instruments/ticks';
import { forMarket } from '../../services/venue/venueService';
import { useAwaitsOpening } from '../shared/useOpening';
import css from './fate.module.css';
import { fateOf } from './fate';
import { targetOf } from './readTicket';
import { useForecast } from './useForecast';

/** What will happen to the order if it is sent now. */
export function FateLine({ order }: { order: NewOrder }) {
  const { t } = useTranslation();
  const format = useFormat();
  const { instrument } = order;
  const { venue, tickers } = useExchange();
  const marketPhase = useStore(venue.store, ({ phases }) => forMarket(phases, instrument.product));
  const byItself = useStore(tickers.store, ({ byName }) => byName[instrument.name]?.inVolatilityAuction);
  const phase = byItself ? 'auction' : marketPhase;
  const atLimit = useStore(tickers.store, ({ byName }) => byName[instrument.name]?.atLimit);
  const indicative = useStore(tickers.store, ({ byName }) => byName[instrument.name]?.indicative ?? null);
  const auctionTicks = indicative === null ? null : toTicks(indicative, instrument.tickSize);
  const awaitsOpening = useAwaitsOpening(targetOf(order));
  const fate = fateOf(order, useForecast(order), { phase, atLimit, auctionTicks, awaitsOpening });
  if (!fate) return null;
  const price = (ticks = 0) =>
    format.decimal(ticks * instrument.tickSize, instrument.priceDecimals + (Number.isInteger(ticks) ? 0 : 2));
  const values = {
    lots: format.lots(fate.lots ?? order.lots, instrument.lotDecimals),
    price: price(fate.priceTicks),
    worst: price(fate.worstTicks),
  };
  return (
    <p className={css.fate} data-testid="fate" data-tone={fate.tone} data-says={fate.says}>
      {t(`ticket.fate.${fate.says}`, values)}
    </p>
  );
}

import { useRef, type KeyboardEvent, type SyntheticEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useUnitName } from '../../format/useQuantity';
import { useExchange, useSelectedInstrument } from '../../services/context';
import { priceText } from '../../services/instruments/ticks';
import { Panel } from '../shared/Panel';
import { rove } from '../shared/rove';
import { useHeight } from '../shared/useSize';
import { Veil } from '../shared/Veil';
import { Waiting } from '../shared/Waiting';
import { pickPrice } from '../ticket/ticketStore';
import { BalanceBar } from './BalanceBar';
import css from './book.module.css';
import { LadderSide } from './LadderSide';
import { quick, sideOfKey } from './quickOrder';
import { QuickToggle } from './QuickToggle';
import { SpreadRow } from './SpreadRow';
import { useOwnPrices } from './useOwnPrices';
import { useQuickOrder } from './useQuickOrder';

const ROW_PX = 20;
const SPREAD_PX = 30;

/** The live ladder: asks above, bids below, as many levels as fit. */
export function BookPanel() {
  const { t } = useTranslation();
  const instrument = useSelectedInstrument();
  const unit = useUnitName(instrument);
  const { book } = useExchange();
  const { view, status, gaps } = useStore(book.store);
  const own = useOwnPrices(instrument);
  const place = useQuickOrder(instrument);
  const ladder = useRef<HTMLDivElement>(null);
  const depth = Math.max(3, Math.floor((useHeight(ladder) - SPREAD_PX) / ROW_PX / 2));
  const bids = view.bids.slice(0, depth);
  const asks = view.asks.slice(0, depth);
  const deepest = Math.max(bids.at(-1)?.total ?? 0, asks.at(-1)?.total ?? 0, 1);

  const rowOf = ({ target }: SyntheticEvent) => (target as HTMLElement).closest<HTMLElement>('[data-ticks]');
  const onClick = (event: SyntheticEvent) => {
    const row = rowOf(event);
    if (!row || !instrument) return;
    const ticks = Number(row.dataset.ticks);
    // Armed, a click joins those who wait at the price; else it is for the side that the ticket is on.
    if (quick.getState().armed) place(row.closest('[data-side=bid]') ? 'buy' : 'sell', ticks);
    else pickPrice(priceText(ticks, instrument.tickSize));
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    rove(event);
    const side = event.ctrlKey || event.metaKey || event.altKey || event.repeat ? null : sideOfKey(event.key);
    const row = rowOf(event);
    if (side && row) place(side, Number(row.dataset.ticks));
  };
  const actions = (
    <>
      <QuickToggle />
      <BalanceBar share={view.bidShare} />
    </>
  );

  return (
    <Panel id="book" title={t('book.title')} actions={actions}>
      <div className={css.columns} aria-hidden="true">
        <span>{t('book.price')}</span>
        <span>{unit ?? t('book.size')}</span>
        <span>{t('book.total')}</span>
      </div>
      <div
        ref={ladder}
        className={css.ladder}
        onKeyDown={onKeyDown}
        onClick={onClick}
        data-testid="book"
        data-status={status}
        data-gaps={gaps}
      >
        {instrument && status === 'live' ? (
          <>
            <LadderSide side="ask" levels={asks} deepest={deepest} instrument={instrument} own={own} />
            <SpreadRow instrument={instrument} spreadTicks={view.spreadTicks} />
            <LadderSide side="bid" levels={bids} deepest={deepest} instrument={instrument} own={own} />
          </>
        ) : (
          <Waiting>{t('link.resync')}</Waiting>
        )}
      </div>
      <Veil />
    </Panel>
  );
}

import { useState, type KeyboardEvent, type PointerEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../format/useFormat';
import type { Order } from '../../services/account/records';
import { useExchange } from '../../services/context';
import type { Instrument } from '../../services/instruments/Instrument';
import { fromTicks, toTicks } from '../../services/instruments/ticks';
import { useAct } from '../blotter/useAct';
import { useOpening } from '../shared/useOpening';
import css from './lines.module.css';
import type { PriceSeries } from './OrderLines';
import { useWouldTrade } from './useWouldTrade';

interface OrderHandleProps {
  order: Order;
  instrument: Instrument;
  series: Pick<PriceSeries, 'coordinateToPrice'>;
}

const STEPS: Partial<Record<string, number>> = { ArrowUp: 1, ArrowDown: -1, PageUp: 10, PageDown: -10 };

/**
 * The line of a working order. Dragged, or moved with the arrow keys and sent with Enter, the order gets the price where it is
 * let go; Escape leaves it. A stop waits at its trigger price, which cannot be moved, nor can one of two linked orders.
 */
export function OrderHandle({ order, instrument, series }: OrderHandleProps) {
  const { t } = useTranslation();
  const format = useFormat();
  const { trading } = useExchange();
  const act = useAct();
  const { whenOpen } = useOpening();
  const { tickSize } = instrument;
  const price = order.triggerPrice ?? order.price;
  const [draft, setDraft] = useState<number | null>(null);
  const own = price === null ? 0 : toTicks(price, tickSize);
  const ticks = draft ?? own;
  const trades = useWouldTrade(order.side, draft);
  if (price === null) return null;

  const send = () => {
    setDraft(null);
    if (draft === null || draft === own) return;
    const amend = () => trading.amend(order.id, { price: fromTicks(draft, tickSize) });
    act(whenOpen({ product: instrument.product, joinsAuction: true }, amend));
  };
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const top = event.currentTarget.closest('[data-testid=order-lines]')?.getBoundingClientRect().top ?? 0;
    const under = series.coordinateToPrice(event.clientY - top);
    if (under !== null) setDraft(toTicks(under, tickSize));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    if (event.key === 'Enter') send();
    if (event.key === 'Escape') setDraft(null);
    if (step === undefined) return;
    event.preventDefault();
    setDraft(ticks + step);
  };

  const lots = format.lots(order.lots - order.filledLots, instrument.lotDecimals);
  const at = format.ticks(ticks, instrument);
  const text = `${t(`ticket.${order.side}`)} ${lots} @ ${at}`;
  const fixed = order.triggerPrice !== null || order.linkedOrderId !== null;
  return (
    <div
      className={css.line}
      data-price={fromTicks(ticks, tickSize)}
      data-tone={order.side}
      data-moved={draft !== null}
    >
      {fixed ? (
        <span className={css.tag}>{text}</span>
      ) : (
        <div
          className={`${css.tag} ${css.handle}`}
          role="slider"
          tabIndex={0}
          aria-label={t('chart.moveOrder', { id: order.id })}
          aria-orientation="vertical"
          aria-valuenow={fromTicks(ticks, tickSize)}
          aria-valuetext={text}
          data-move={order.id}
          title={t('chart.moveHint')}
          onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
          onPointerMove={onPointerMove}
          onPointerUp={send}
          onPointerCancel={() => setDraft(null)}
          onKeyDown={onKeyDown}
          onBlur={() => setDraft(null)}
        >
          {text}
          {trades && <b>{t('chart.wouldTrade')}</b>}
        </div>
      )}
    </div>
  );
}

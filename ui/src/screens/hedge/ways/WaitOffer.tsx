import { usePolled } from '../../../kit';
import { useExchange } from '../../../services/context';
import css from '../offer.module.css';
import { useHedgeFormat } from '../useHedgeFormat';
import type { Plan } from '../usePlan';
import { PAUSE_MS, type Comparison } from './offers';
import { useWayTexts } from './texts';
import { TradeButton } from './TradeButton';

/** Says when the plan gets a better price by waiting, and places its orders. Uneven months are priced at the largest size. */
export function WaitOffer({ plan: { product, side, planned, months } }: { plan: Plan }) {
  const texts = useWayTexts();
  const format = useHedgeFormat();
  const { api } = useExchange();
  const span = months.slice(months.indexOf(planned[0]!.month), months.indexOf(planned.at(-1)!.month) + 1);
  const sizes = span.map((month) => planned.find((each) => each.month === month)?.lots ?? 0);
  const need = { product, direction: side, amount: Math.max(...sizes), first_month: span[0], months: span.length };
  const { value } = usePolled<Comparison>('private/risk.compare_hedges', need, PAUSE_MS);
  const now = value?.ways.find((way) => way.kind === 'futures');
  const later = value?.ways.find((way) => way.kind === 'waiting_futures');
  if (!value || !now || !later) return null;
  if (!now.obstacle && (side === 'buy' ? now.price <= later.price : now.price >= later.price)) return null;
  const offer = texts.betterLater(format.price(later.price, value.currency));
  const place = async () => {
    for (const [at, order] of later.orders.entries()) {
      if (sizes[at]) await api.call(`private/${side}`, { ...order, amount: sizes[at] });
    }
  };
  return (
    <div className={css.caution}>
      <p>
        {offer} {texts.waits}
      </p>
      <TradeButton label={texts.place} disabled={false} terms={`${offer} ${texts.aboutOrders}`} send={place} />
    </div>
  );
}

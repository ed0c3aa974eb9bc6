import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { usePolled } from '../../kit/usePolled';
import { useTranslated } from '../../sections/section';
import { useExchange } from '../../services/context';
import css from './tracking.module.css';

const REFRESH_MS = 60_000;

interface Rents {
  days: number;
  rent_change: number;
  index_change: number;
  error: number;
}

export interface IndexTracking {
  trade_weight?: number;
  venue?: Rents;
  own?: Rents;
  warning?: 'own_rents' | 'venue_rents' | 'list_prices';
  fitting_product?: string;
  slope?: { yearly_change: number; index_trend?: number; weeks: number; term_trend?: number };
}

const en = {
  own_rents: 'The index has not followed your rents, so this hedge may not fix your price.',
  venue_rents: 'The index has not followed this venue’s rents, so this hedge may not fix your price.',
  list_prices:
    'The index relies on list prices. If they stand still while rents move, this hedge pays little or nothing.',
  contract: 'Fix the rent itself with a firm contract',
  fitting: (product: string) => `The index of ${product} fits better: choose that product.`,
  fits: 'This index has followed your rents.',
  slope: (change: string) => `Later months change by ${change} a year.`,
  trend: (change: string, weeks: number) => `The index’s trend over ${weeks} weeks is ${change}.`,
  assumed: 'The operator assumes that GPUs age.',
  terms: (change: string) => `Term prices imply ${change}.`,
  weight: (share: string) => `Trades and firm offers make up ${share} of the index.`,
  venue: 'This venue’s rents',
  own: 'Your rents',
  figures: (whose: string, days: number, rent: string, index: string, error: string) =>
    `${whose} changed by ${rent} over ${days} fixings, and the index by ${index}. A hedged price strayed by ${error} on average.`,
};

const zh: typeof en = {
  own_rents: '指数没有跟随您的租金，此套保可能无法锁定您的价格。',
  venue_rents: '指数没有跟随本交易所的租金，此套保可能无法锁定您的价格。',
  list_prices: '指数依赖挂牌价。若租金变动而挂牌价不动，此套保几乎不会赔付。',
  contract: '用长期合同直接锁定租金',
  fitting: (product) => `${product} 的指数更贴合，请选择该品种。`,
  fits: '该指数一直跟随您的租金。',
  slope: (change) => `远月价格每年变动 ${change}。`,
  trend: (change, weeks) => `指数 ${weeks} 周的趋势为 ${change}。`,
  assumed: '运营方假定 GPU 会老化。',
  terms: (change) => `长期租价隐含 ${change}。`,
  weight: (share) => `成交和确定报价占指数的 ${share}。`,
  venue: '本交易所的租金',
  own: '您的租金',
  figures: (whose, days, rent, index, error) =>
    `${days} 个定盘日内，${whose}变动 ${rent}，指数变动 ${index}。套保后的价格平均偏离 ${error}。`,
};

/** How well a GPU index has followed rents, with a warning and the way to a firm contract where it has not. */
export function Tracking({ product }: { product: string }) {
  const { session, services } = useExchange();
  const signedIn = useStore(session.store, (state) => state.status === 'signedIn');
  const available = useStore(services, (state) => state.available);
  const { value } = usePolled<IndexTracking>(
    signedIn ? 'private/analytics.get_own_tracking' : 'public/analytics.get_tracking',
    available?.analytics === true ? { product } : null,
    REFRESH_MS,
  );
  return value ? <TrackingFacts tracking={value} hasContracts={available?.grid === true} /> : null;
}

export function TrackingFacts({ tracking, hasContracts }: { tracking: IndexTracking; hasContracts: boolean }) {
  const texts = useTranslated({ en, zh });
  const format = useFormat();
  const { slope } = tracking;
  const percent = (share: number) => `${format.decimal(100 * share, 0)}%`;
  const figures = (whose: string, rents?: Rents) =>
    rents && (
      <p>
        {texts.figures(
          whose,
          rents.days,
          percent(rents.rent_change),
          percent(rents.index_change),
          percent(rents.error),
        )}
      </p>
    );
  return (
    <div className={css.tracking} data-testid="tracking">
      {tracking.warning && (
        <p className={css.warning}>
          {!tracking.fitting_product && hasContracts && <a href="#machines/months">{texts.contract}</a>}
          {texts[tracking.warning]} {tracking.fitting_product && texts.fitting(tracking.fitting_product)}
        </p>
      )}
      {!tracking.warning && tracking.own && <p>{texts.fits}</p>}
      {tracking.trade_weight !== undefined && <p>{texts.weight(percent(tracking.trade_weight))}</p>}
      {figures(texts.venue, tracking.venue)}
      {figures(texts.own, tracking.own)}
      {slope && (
        <p>
          {texts.slope(percent(slope.yearly_change))}{' '}
          {slope.index_trend === undefined ? texts.assumed : texts.trend(percent(slope.index_trend), slope.weeks)}{' '}
          {slope.term_trend !== undefined && texts.terms(percent(slope.term_trend))}
        </p>
      )}
    </div>
  );
}

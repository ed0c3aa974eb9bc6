import { Empty } from '../shared/Empty';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import css from './compute.module.css';
import type { Activity, Offer } from './types';
import { usePolled, useWords } from './useGrid';

const EVENTS_SHOWN = 10;

/** The price list. */
export function OffersPanel({ offers, currency }: { offers: { value?: Offer[]; error?: string }; currency: string }) {
  const { t, money, whole, provider } = useWords();
  const columns: Column<Offer>[] = [
    { key: 'model', head: t.model, start: true, cell: ({ model }) => model },
    { key: 'grade', head: t.grade, start: true, cell: ({ grade }) => grade.toUpperCase() },
    { key: 'provider', head: t.provider, start: true, cell: provider },
    { key: 'region', head: t.region, start: true, cell: ({ region }) => region },
    { key: 'free', head: t.free, cell: ({ available }) => whole(available) },
    { key: 'spot', head: t.tiers.spot, cell: (offer) => money(offer.spot_price) },
    { key: 'price', head: t.tiers.standard, cell: ({ price }) => money(price) },
    { key: 'guaranteed', head: t.tiers.guaranteed, cell: (offer) => money(offer.guaranteed_price) },
    { key: 'green', head: t.green, cell: (offer) => money(offer.green_price) },
    { key: 'carbon', head: t.carbon, cell: ({ carbon }) => whole(carbon) },
  ];
  const rows = offers.value?.map((offer, index) => ({ ...offer, index }));
  return (
    <Panel title={t.offers} actions={<span className="muted">{t.priceNote(currency)}</span>}>
      {rows?.length ? (
        <Table<Offer & { index: number }>
          label={t.offers}
          columns={columns}
          rows={rows}
          rowKey={({ index }) => String(index)}
        />
      ) : (
        <Empty>{offers.error ?? (rows ? t.noOffers : t.loading)}</Empty>
      )}
    </Panel>
  );
}

/** Rentals, preemptions and replacements of the whole market. */
export function ActivityPanel() {
  const { t, format, provider } = useWords();
  const { value: events, error } = usePolled<Activity[]>('public/grid.get_activity');
  return (
    <Panel title={t.activity}>
      {events?.length ? (
        <ul className={`${css.body} ${css.events}`}>
          {events.slice(0, EVENTS_SHOWN).map((event, index) => (
            <li key={index}>
              <span className="muted">{format.clock(event.time_s * 1000)}</span>
              {t.events[event.kind](`${event.gpus} × ${event.model}`, provider(event))}
            </li>
          ))}
        </ul>
      ) : (
        <Empty>{error ?? (events ? t.noActivity : t.loading)}</Empty>
      )}
    </Panel>
  );
}

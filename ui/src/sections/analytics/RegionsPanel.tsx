import { useFormat } from '../../format/useFormat';
import { usePolled } from '../../screens/compute/useGrid';
import { Empty } from '../../screens/shared/Empty';
import { Panel } from '../../screens/shared/Panel';
import { Table, type Column } from '../../screens/shared/Table';
import { useTranslated } from '../section';
import css from './analytics.module.css';
import { TEXTS } from './texts';

interface Offer {
  region: string;
  model: string;
  capacity: number;
  available: number;
  price: number;
  simulated: boolean;
}

const keyOf = ({ region, model }: Offer) => `${region} ${model}`;

function byRegion(offers: Offer[]): Offer[] {
  const sums = new Map<string, Offer>();
  for (const offer of offers) {
    const sum = sums.get(keyOf(offer));
    sums.set(keyOf(offer), {
      ...offer,
      capacity: offer.capacity + (sum?.capacity ?? 0),
      available: offer.available + (sum?.available ?? 0),
      price: Math.min(offer.price, sum?.price ?? Infinity),
      simulated: offer.simulated || !!sum?.simulated,
    });
  }
  return [...sums.values()].sort((a, b) => keyOf(a).localeCompare(keyOf(b)));
}

/** The compute market's GPUs in the next hour. */
export function RegionsPanel() {
  const texts = useTranslated(TEXTS);
  const format = useFormat();
  const offers = usePolled<Offer[]>('public/grid.get_prices').value ?? [];
  // A resale has no capacity of its own: its GPUs are booked.
  const rows = byRegion(offers.filter(({ model, capacity }) => model !== 'CPU' && capacity > 0));
  const columns: Column<Offer>[] = [
    {
      key: 'region',
      head: texts.region,
      start: true,
      cell: ({ region, simulated }) => (simulated ? `${region} (${texts.simulated})` : region),
    },
    { key: 'model', head: texts.model, start: true, cell: ({ model }) => model },
    { key: 'supply', head: texts.supply, cell: ({ capacity }) => format.lots(capacity) },
    { key: 'demand', head: texts.demand, cell: ({ capacity, available }) => format.lots(capacity - available) },
    {
      key: 'utilisation',
      head: texts.utilisation,
      cell: ({ capacity, available }) => `${format.decimal(100 - (100 * available) / Math.max(1, capacity), 0)}%`,
    },
    { key: 'price', head: texts.price, cell: ({ price }) => format.decimal(price, 2) },
  ];
  return (
    <Panel title={texts.regions} className={css.wide}>
      {rows.length ? (
        <Table label={texts.regions} columns={columns} rows={rows} rowKey={keyOf} />
      ) : (
        <Empty>{texts.noGrid}</Empty>
      )}
    </Panel>
  );
}

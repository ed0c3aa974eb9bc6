import { useStore } from 'zustand';
import { usePolled, type Series } from '../../kit';
import { useExchange } from '../../services/context';
import { byMonth } from '../../services/instruments/months';

const QUARTER_FIXINGS = 66;
const PAUSE_MS = 10_000;

/** A product's latest fixings as a chart's points; none while they load, or if the venue has no such product. */
export function useFixings(product: string): Series['points'] {
  const isListed = useStore(useExchange().instruments.store, ({ list }) =>
    list.some((each) => each.product === product),
  );
  const params = isListed ? { index_name: product, count: QUARTER_FIXINGS } : null;
  const { value = [] } = usePolled<{ date: string; price: number }[]>(
    'public/calx.get_index_history',
    params,
    PAUSE_MS,
  );
  return value.map(({ date, price }) => ({ x: Date.parse(date), y: price }));
}

/** The mark of each month's future. */
export function useMonthMarks(product: string): Series['points'] {
  const { instruments, tickers } = useExchange();
  const listed = useStore(instruments.store, ({ list }) => list);
  const marks = useStore(tickers.store, ({ byName }) => byName);
  return byMonth(listed.filter((each) => each.product === product)).flatMap(({ key, name, byProduct }) => {
    const mark = marks[byProduct.get(product)!.name]?.mark;
    return name === null && mark ? { x: Date.parse(key), y: mark } : [];
  });
}

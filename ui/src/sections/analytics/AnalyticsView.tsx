import { useState } from 'react';
import { useFormat } from '../../format/useFormat';
import { usePolled } from '../../screens/compute/useGrid';
import { Empty } from '../../screens/shared/Empty';
import { Panel } from '../../screens/shared/Panel';
import { Segmented } from '../../screens/shared/Segmented';
import { Table, type Column } from '../../screens/shared/Table';
import { useTranslated } from '../section';
import css from './analytics.module.css';
import { LineChart } from './LineChart';
import { RegionsPanel } from './RegionsPanel';
import { TEXTS } from './texts';

interface Horizon {
  steps: number;
  price: number;
  low?: number;
  high?: number;
  uses_factors: boolean;
  scored: number;
  error?: number;
  last_value_error?: number;
  factors_error?: number;
  coverage?: number;
}

interface Outlook {
  product: string;
  currency: string;
  products: string[];
  fixings: { date: string; price: number }[];
  curve: { date: string; price: number }[];
  factors: string[];
  horizons: Horizon[];
}

function RecordPanel({ outlook }: { outlook: Outlook }) {
  const texts = useTranslated(TEXTS);
  const format = useFormat();
  const price = (value?: number) => format.decimal(value ?? null, 3);
  const percent = (value: number | undefined, decimals = 2) =>
    format.decimal(value ?? null, decimals) + (value === undefined ? '' : '%');
  const columns: Column<Horizon>[] = [
    { key: 'steps', head: texts.steps, start: true, cell: ({ steps }) => steps },
    {
      key: 'method',
      head: texts.method,
      start: true,
      cell: (it) => (it.uses_factors ? texts.byFactors : texts.byLast),
    },
    { key: 'forecast', head: texts.forecast, cell: (it) => price(it.price) },
    { key: 'interval', head: texts.interval, cell: ({ low, high }) => price(low) + (high ? ` – ${price(high)}` : '') },
    { key: 'scored', head: texts.scored, cell: ({ scored }) => scored },
    { key: 'error', head: texts.error, cell: ({ error }) => percent(error) },
    { key: 'last', head: texts.lastError, cell: (it) => percent(it.last_value_error) },
    { key: 'factors', head: texts.factorsError, cell: (it) => percent(it.factors_error) },
    { key: 'coverage', head: texts.coverage, cell: ({ coverage }) => percent(coverage, 0) },
  ];
  const names = new Map(Object.entries(texts.factors));
  return (
    <Panel title={texts.record} className={css.wide}>
      <Table label={texts.record} columns={columns} rows={outlook.horizons} rowKey={({ steps }) => String(steps)} />
      <p className={css.note}>
        {texts.rule} {outlook.factors.map((name) => names.get(name) ?? name).join(', ')}
      </p>
    </Panel>
  );
}

/** An index with its forecasts and forward curve, and the compute market by region. */
export function AnalyticsView() {
  const texts = useTranslated(TEXTS);
  const [product, setProduct] = useState('');
  const { value: outlook, error } = usePolled<Outlook>('public/analytics.get_outlook', product ? { product } : {});
  if (!outlook) {
    return (
      <main className={css.page}>
        <Empty>{error ?? texts.none}</Empty>
      </main>
    );
  }
  const known = outlook.fixings.map(({ date, price }, x) => ({ x, y: price, label: date }));
  const ahead = outlook.horizons.map(({ steps, price, low, high }) => ({
    x: known.length - 1 + steps,
    y: price,
    low,
    high,
    label: `+${steps}`,
  }));
  const curve = outlook.curve.map(({ date, price }, x) => ({ x, y: price, label: date.slice(0, 7) }));
  return (
    <main className={css.page}>
      <div className={css.choice}>
        <Segmented
          label={texts.product}
          value={outlook.product}
          options={outlook.products.map((code) => ({ value: code, text: code }))}
          onChange={setProduct}
        />
      </div>
      <Panel title={`${texts.index} · ${outlook.currency}`}>
        {known.length ? <LineChart title={texts.index} known={known} ahead={ahead} /> : <Empty>{texts.none}</Empty>}
      </Panel>
      <Panel title={`${texts.curve} · ${outlook.currency}`}>
        {curve.length ? <LineChart title={texts.curve} known={curve} /> : <Empty>{texts.none}</Empty>}
      </Panel>
      <RecordPanel outlook={outlook} />
      <RegionsPanel />
    </main>
  );
}

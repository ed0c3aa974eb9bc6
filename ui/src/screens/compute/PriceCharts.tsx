import { useState } from 'react';
import { Badge, Chart, decimalsOf, Empty, Loaded, Panel, Segmented, usePolled } from '../../kit';
import type { CurveMonth } from './bookTypes';
import { SLOW_MS, useGrid } from './useGrid';

const PERIODS_H = { day: 24, week: 168, month: 720 };
type Period = keyof typeof PERIODS_H;

interface PricePoint {
  time_s: number;
  price?: number;
  spot_price?: number;
  simulated: boolean;
}

/** The lowest price of a model over time. */
export function PriceHistory({ model }: { model: string }) {
  const { t } = useGrid();
  const [period, setPeriod] = useState<Period>('week');
  const params = { model, hours: PERIODS_H[period] };
  const history = usePolled<{ points: PricePoint[] }>('public/grid.get_price_history', params, SLOW_MS);
  const points = history.value?.points ?? [];
  const line = (key: 'price' | 'spot_price') =>
    points.flatMap((point) => (point[key] === undefined ? [] : { x: point.time_s * 1000, y: point[key] }));
  const options = (Object.keys(PERIODS_H) as Period[]).map((value) => ({ value, text: t.periods[value] }));
  const actions = (
    <>
      {points.some(({ simulated }) => simulated) && <Badge>{t.simulated}</Badge>}
      <Segmented label={t.period} value={period} options={options} onChange={setPeriod} />
    </>
  );
  return (
    <Panel title={t.history(model)} actions={actions}>
      <Loaded answer={history}>
        {() =>
          points.length === 0 ? (
            <Empty>{t.noHistory}</Empty>
          ) : (
            <Chart
              label={t.history(model)}
              x="time"
              height={220}
              decimals={decimalsOf(points.map(({ price }) => price))}
              series={[
                { name: t.tiers.standard, kind: 'step', points: line('price') },
                { name: t.tiers.spot, kind: 'step', points: line('spot_price') },
              ]}
            />
          )
        }
      </Loaded>
    </Panel>
  );
}

/** What each delivery month costs, in traded leases and in futures. */
export function CurveChart({ model }: { model: string }) {
  const { t, b } = useGrid();
  const curve = usePolled<CurveMonth[]>('public/grid.get_curve', model ? { model } : null, SLOW_MS);
  const line = (key: 'lease_price' | 'future_price') =>
    (curve.value ?? []).flatMap((row) => (row[key] === undefined ? [] : { x: Date.parse(row.month), y: row[key] }));
  const series = [
    { name: b.future, points: line('future_price') },
    { name: b.leasePrice, points: line('lease_price') },
  ];
  return (
    <Panel title={b.curve} actions={curve.value?.some(({ simulated }) => simulated) && <Badge>{t.simulated}</Badge>}>
      <Loaded answer={curve}>
        {() =>
          series.some(({ points }) => points.length > 0) ? (
            <Chart label={b.curve} x="month" series={series} />
          ) : (
            <Empty>{b.noCurve}</Empty>
          )
        }
      </Loaded>
    </Panel>
  );
}

import { useFormat } from '../../format/useFormat';
import css from './analytics.module.css';

export interface Point {
  x: number;
  y: number;
  label?: string;
  low?: number;
  high?: number;
}

const BOX = { width: 560, height: 220, left: 52, right: 520, top: 10, bottom: 196 };
const MAX_LABELS = 5;

/** A line of known values, and a dashed one of forecasts with their intervals. */
export function LineChart({ title, known, ahead = [] }: { title: string; known: Point[]; ahead?: Point[] }) {
  const format = useFormat();
  const all = [...known, ...ahead];
  const values = all.flatMap(({ y, low, high }) => [y, low ?? y, high ?? y]);
  const min = Math.min(...values) * 0.995;
  const span = Math.max(...values) * 1.005 - min || 1;
  const width = Math.max(1, ...all.map(({ x }) => x));
  const left = (x: number) => BOX.left + (x / width) * (BOX.right - BOX.left);
  const top = (y: number) => BOX.bottom - ((y - min) / span) * (BOX.bottom - BOX.top);
  const line = (points: Point[]) => points.map(({ x, y }) => `${left(x)},${top(y)}`).join(' ');
  const every = Math.ceil(width / MAX_LABELS);
  return (
    <svg className={css.chart} viewBox={`0 0 ${BOX.width} ${BOX.height}`} role="img" aria-label={title}>
      {[0, 0.25, 0.5, 0.75, 1].map((share) => (
        <g key={share} transform={`translate(0 ${top(min + share * span)})`}>
          <line x1={BOX.left} x2={BOX.right} />
          <text x={BOX.left / 2}>{format.decimal(min + share * span, 3)}</text>
        </g>
      ))}
      {[...known.filter(({ x }) => x % every === 0), ...ahead.slice(-1)].map(({ x, label }) => (
        <text key={x} x={left(x)} y={BOX.bottom + 14}>
          {label}
        </text>
      ))}
      <polyline points={line(known)} />
      <polyline points={line([...known.slice(-1), ...ahead])} strokeDasharray="4 3" />
      {ahead.map(({ x, y, low = y, high = y }) => (
        <rect key={x} x={left(x) - 4} y={top(high) - 1} width={8} height={top(low) - top(high) + 2} />
      ))}
    </svg>
  );
}

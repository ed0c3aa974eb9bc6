import { useTranslated } from '../section';
import css from './payoffs.module.css';
import { TEXTS } from './texts';

export interface Chart {
  forward: number;
  points: { price: number; payout: number }[];
}

const WIDTH = 720;
const HEIGHT = 320;
const LEFT = 56;
const RIGHT = WIDTH - 24;
const TOP = 24;
const BOTTOM = HEIGHT - 28;
const QUARTERS = [0, 0.25, 0.5, 0.75, 1];

/** The payout against the index, with the forward and the mark. */
export function PayoffChart({ chart, cap, mark }: { chart: Chart; cap: number; mark: number | undefined }) {
  const texts = useTranslated(TEXTS);
  const low = chart.points[0]?.price ?? 0;
  const range = (chart.points.at(-1)?.price ?? 0) - low || 1;
  const x = (price: number) => LEFT + ((price - low) / range) * (RIGHT - LEFT);
  const y = (payout: number) => BOTTOM - (payout / cap) * (BOTTOM - TOP);
  const line = chart.points.map(({ price, payout }) => `${x(price)},${y(payout)}`).join(' ');
  return (
    <svg className={css.chart} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={texts.chart}>
      {QUARTERS.map((share) => (
        <g key={share}>
          <line className={css.grid} x1={LEFT} x2={RIGHT} y1={y(share * cap)} y2={y(share * cap)} />
          <text x={LEFT - 8} y={y(share * cap) + 4} textAnchor="end">
            {(share * cap).toFixed(2)}
          </text>
          <text x={x(low + share * range)} y={HEIGHT - 8} textAnchor="middle">
            {(low + share * range).toFixed(2)}
          </text>
        </g>
      ))}
      <polygon className={css.area} points={`${LEFT},${BOTTOM} ${line} ${RIGHT},${BOTTOM}`} />
      <polyline className={css.payout} points={line} />
      <line className={css.guide} x1={x(chart.forward)} x2={x(chart.forward)} y1={TOP} y2={BOTTOM} />
      <text x={x(chart.forward)} y={TOP - 8} textAnchor="middle">
        {texts.forward} {chart.forward.toFixed(2)}
      </text>
      {mark !== undefined && (
        <>
          <line className={css.guide} x1={LEFT} x2={RIGHT} y1={y(mark)} y2={y(mark)} />
          <text x={LEFT + 8} y={y(mark) - 6}>
            {texts.mark} {mark.toFixed(2)}
          </text>
        </>
      )}
    </svg>
  );
}

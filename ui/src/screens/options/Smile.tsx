import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../format/useFormat';
import { useExchange } from '../../services/context';
import type { Chain } from '../../services/options/chain';
import { smileOptions, volatilityAt, type SmilePoint } from '../../services/options/smile';
import css from './smile.module.css';
import { TermStructure } from './TermStructure';
import { useSlowQuotes } from './useSlowQuotes';

const WIDTH = 520;
const HEIGHT = 92;
const LEFT = 38;
const RIGHT = 56;
const BOTTOM = 18;
const TOP = 8;
/** Between two names, at least. */
const LINE = 11;

interface SmileProps {
  chains: Chain[];
  /** The month that stands out. */
  month: string;
}

/** What volatility the marks of each month have at each strike: the smile, and how it differs from month to month. */
export function Smile({ chains: all, month }: SmileProps) {
  const { options } = useExchange();
  // The volatility of an average is not that of a future, so the two kinds are not drawn together.
  const intoFuture = all.find((chain) => chain.month === month)?.intoFuture ?? false;
  const chains = useMemo(() => all.filter((chain) => chain.intoFuture === intoFuture), [all, intoFuture]);
  useEffect(() => options.follow(chains.flatMap(smileOptions)), [options, chains]);
  const quotes = useSlowQuotes();
  const lines = chains.map((chain) => {
    const drawn = smileOptions(chain);
    const points = drawn.flatMap(({ name, strike }): SmilePoint[] => {
      const volatility = quotes[name]?.markVolatility ?? null;
      return volatility === null || strike === null ? [] : [[strike, volatility]];
    });
    const future = quotes[drawn[0]?.name ?? '']?.underlying ?? null;
    return { month: chain.month, points, atTheMoney: future === null ? null : volatilityAt(points, future) };
  });
  return (
    <div className={css.volatility}>
      <SmileLines lines={lines} month={month} />
      <TermStructure months={lines} chosen={month} />
    </div>
  );
}

function SmileLines({ lines, month }: { lines: { month: string; points: SmilePoint[] }[]; month: string }) {
  const { t } = useTranslation();
  const format = useFormat();
  const all = lines.flatMap(({ points }) => points);
  if (all.length < 3) return null;

  const [strikes, volatilities] = [all.map(([strike]) => strike), all.map(([, volatility]) => volatility)];
  const [from, to] = [Math.min(...strikes), Math.max(...strikes)];
  const [low, high] = [Math.floor(Math.min(...volatilities)), Math.ceil(Math.max(...volatilities))];
  const x = (strike: number) => LEFT + ((strike - from) / (to - from || 1)) * (WIDTH - LEFT - RIGHT);
  const y = (volatility: number) => TOP + ((high - volatility) / (high - low || 1)) * (HEIGHT - TOP - BOTTOM);
  const names = lines
    .flatMap(({ month: name, points }) => {
      const [strike, volatility] = points.at(-1) ?? [];
      return strike === undefined || volatility === undefined || points.length < 2
        ? []
        : [{ name, x: x(to), y: y(volatility) }];
    })
    .sort((a, b) => a.y - b.y)
    // Lines that end near each other would have their names on top of each other.
    .reduce<{ name: string; x: number; y: number }[]>(
      (above, end) => [...above, { ...end, y: Math.max(end.y, (above.at(-1)?.y ?? -LINE) + LINE) }],
      [],
    );
  return (
    <figure className={css.smile}>
      <figcaption>{t('options.smile')}</figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={t('options.smile')}>
        {[high, low].map((level) => (
          <g key={level}>
            <line x1={LEFT} x2={WIDTH - RIGHT} y1={y(level)} y2={y(level)} />
            <text x={LEFT - 6} y={y(level) + 3.5} textAnchor="end">
              {format.decimal(level, 0)}%
            </text>
          </g>
        ))}
        {[from, to].map((strike) => (
          <text key={strike} x={x(strike)} y={HEIGHT - 3} textAnchor="middle">
            {format.decimal(strike, 2)}
          </text>
        ))}
        {lines.map(({ month: name, points }) => (
          <g key={name} data-chosen={name === month}>
            <polyline points={points.map(([strike, volatility]) => `${x(strike)},${y(volatility)}`).join(' ')} />
          </g>
        ))}
        {names.map(({ name, ...end }) => (
          <g key={name} data-chosen={name === month}>
            <text x={end.x + 6} y={end.y + 3.5}>
              {name}
            </text>
          </g>
        ))}
      </svg>
    </figure>
  );
}

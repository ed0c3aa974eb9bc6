import { nice, ticks, tickStep } from 'd3-array';
import { utcDay, utcMinute, utcMonth, utcTicks } from 'd3-time';

/** How much room a constant gets above and below itself. */
const FLAT_MARGIN = 0.05;

export interface Axis {
  min: number;
  max: number;
  ticks: number[];
  /** As many as tell the ticks apart. */
  decimals: number;
}

/** About `count` ticks at multiples of 1, 2 or 5. With `widen` the axis begins and ends on one. */
export function numberAxis(values: number[], count: number, widen = true): Axis {
  let [min, max] = [Math.min(...values), Math.max(...values)];
  if (min === max) {
    const margin = Math.abs(min) * FLAT_MARGIN || 1;
    [min, max] = [min === 0 ? 0 : min - margin, max + margin];
  }
  if (widen) [min, max] = nice(min, max, count);
  const decimals = Math.max(0, -Math.floor(Math.log10(tickStep(min, max, count)) + 1e-9));
  return { min, max, ticks: ticks(min, max, count), decimals };
}

export type TimeUnit = 'time' | 'day' | 'month';

/** Ticks on whole minutes, hours, days or months of UTC, never finer than the data's unit, and the unit that they are in. */
export function timeTicks(minMs: number, maxMs: number, count: number, unit: TimeUnit) {
  const isOn = (interval: typeof utcDay) => (date: Date) => +interval.floor(date) === +date;
  const all = minMs === maxMs ? [new Date(minMs)] : utcTicks(new Date(minMs), new Date(maxMs), count);
  let dates = unit === 'time' && minMs === maxMs ? all : all.filter(isOn(unit === 'time' ? utcMinute : utcDay));
  if (unit === 'month') {
    const months = utcMonth.range(new Date(minMs), new Date(maxMs + 1));
    dates = months.filter((_, at) => at % Math.ceil(months.length / count) === 0);
  }
  const inMonths = unit === 'month' || (dates.length > 1 && dates.every(isOn(utcMonth)));
  return { ticks: dates.map(Number), inMonths };
}

import type { Trade } from './desk';

/** A trade of the person who watches. */
export interface WatchersFill {
  instrumentId: number;
  timeMs: number;
}

/** The demo's maker looks twice a second; this leaves room for a busy machine. */
const SOON_MS = 3_000;

/**
 * Those of a maker's trades that a person's fills have brought about: the first in the same option, and the next hedge in its month, each
 * if it came soon after. Trades are the newest first.
 */
export function following(trades: Trade[], fills: WatchersFill[]): Trade[] {
  const firstAfter = (timeMs: number, fits: (trade: Trade) => boolean) =>
    trades.findLast((trade) => trade.timeMs >= timeMs && trade.timeMs <= timeMs + SOON_MS && fits(trade));
  const found = fills.flatMap(({ instrumentId, timeMs }) => {
    const taken = firstAfter(timeMs, (trade) => trade.instrumentId === instrumentId && trade.strike !== null);
    if (!taken) return [];
    const [future] = taken.month.split('/');
    return [taken, firstAfter(taken.timeMs + 1, ({ kind, month }) => kind === 'HEDGE' && month === future)];
  });
  return trades.filter((trade) => found.includes(trade));
}

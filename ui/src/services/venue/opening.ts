import type { Exchange } from '../exchange';
import { num, type Wire } from '../wire';
import { forMarket, type VenueService, type VenueState } from './venueService';

const QUOTE_POLL_MS = 250;
const MAX_QUOTE_POLLS = 20;

/** What decides whether a market accepts an order now. */
export interface OrderTarget {
  product: string;
  /** Whether an auction accepts it, as it does a limit order that may rest. */
  joinsAuction?: boolean;
  /** The instrument and side of an order that trades at once or not at all. */
  takes?: { name: string; side: 'buy' | 'sell' };
}

/** Whether the market must open before it accepts the order. A halt does not count, since it has no scheduled end. */
export function isBeforeOpening({ phases }: Pick<VenueState, 'phases'>, target: OrderTarget): boolean {
  const phase = forMarket(phases, target.product)?.toUpperCase();
  return phase === 'CLOSED' || (phase === 'AUCTION' && !target.joinsAuction);
}

/** Resolves to true once the close is over, or to false if the signal aborts or the connection is lost first. */
export function untilOpening(venue: VenueService['store'], target: OrderTarget, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    const check = () => {
      const state = venue.getState();
      if (!signal.aborted && isBeforeOpening(state, target)) return;
      unsubscribe();
      const isConnected = forMarket(state.phases, target.product) !== null;
      resolve(isConnected && !signal.aborted);
    };
    const unsubscribe = venue.subscribe(check);
    signal.addEventListener('abort', check, { once: true });
    check();
  });
}

/**
 * Gives the makers a few seconds after the opening to quote, so that an order that cannot rest does not meet an empty book.
 * Resolves to false if the signal has aborted.
 */
export async function untilQuoted(api: Exchange['api'], { takes }: OrderTarget, signal: AbortSignal): Promise<boolean> {
  for (let polls = 0; takes && polls < MAX_QUOTE_POLLS && !signal.aborted; polls++) {
    const ticker = await api.call<Wire>('public/ticker', { instrument_name: takes.name }).catch(() => null);
    if (!ticker || num(takes.side === 'buy' ? ticker.best_ask_price : ticker.best_bid_price)) break;
    await new Promise((resolve) => setTimeout(resolve, QUOTE_POLL_MS));
  }
  return !signal.aborted;
}

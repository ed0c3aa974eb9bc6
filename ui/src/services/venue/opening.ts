import { forMarket, type VenueService, type VenueState } from './venueService';

/** What decides whether a market accepts an order now. */
export interface OrderTarget {
  product: string;
  /** Whether an auction accepts it, as it does a limit order that may rest. */
  joinsAuction?: boolean;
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

import type { RpcClient } from '../rpc/RpcClient';
import { num, rows, str, type Wire } from '../wire';
import { fromTicks } from '../instruments/ticks';
import type { NewOrder } from './tradingService';

/** What an order that has not been sent would need, in the currency of its contract. */
export interface OrderMargin {
  currency: string;
  /** By how much the requirement would rise. */
  added: number;
  /** What would have to be held for everything. */
  requirement: number;
  /** Equity above it. */
  available: number;
  /** Whether margin would let the order in. */
  accepted: boolean;
}

/** How far prices may reach now: the lowest of a sell and the highest of a buy. */
export interface PriceLimits {
  lowestSell: number;
  highestBuy: number;
}

export function parseOrderMargin(answer: Wire, { instrument }: Pick<NewOrder, 'instrument'>): OrderMargin | null {
  const product = rows(answer.products).find((row) => row.product === instrument.product);
  const currency = str(product?.currency) ?? instrument.quoteCurrency;
  const money = rows(answer.currencies).find((row) => row.currency === currency);
  const [added, maintenance, available] = [num(money?.added), num(money?.requirement), num(money?.available_funds)];
  if (added === null || maintenance === null || available === null) return null;
  const requirement = Math.max(maintenance, num(money?.stress_margin) ?? 0);
  return { currency, added, requirement, available, accepted: money?.accepted === true };
}

/** Asks the exchange what margin would be; it changes nothing. */
export function createMarginService(rpc: RpcClient) {
  return {
    async priceLimits({ instrument, lots, priceTicks }: NewOrder): Promise<PriceLimits | null> {
      const answer = await rpc.call<Wire>('private/get_margins', {
        instrument_name: instrument.name,
        amount: lots,
        price: fromTicks(priceTicks ?? 1, instrument.tickSize),
      });
      const [lowestSell, highestBuy] = [num(answer.min_price), num(answer.max_price)];
      return lowestSell === null || highestBuy === null ? null : { lowestSell, highestBuy };
    },
  };
}

import type { Decimal, OrderByOrderBook, VisibleOrder } from './api/exchange.js';
import { ticks } from './decimal.js';

type Side = 'buy' | 'sell';
type Entry = { order: VisibleOrder; ticks: bigint };

/** A book built order by order. It is empty and not `isLive` while it resynchronises. */
export class LocalBook {
  readonly instrumentName: string;
  readonly tickSize: Decimal;
  isLive = false;
  changeId = 0;
  /** In order of arrival, so a stable sort by price gives priority. */
  private readonly sides = { buy: new Map<string, Entry>(), sell: new Map<string, Entry>() };

  constructor(instrumentName: string, tickSize: Decimal) {
    this.instrumentName = instrumentName;
    this.tickSize = tickSize;
  }

  /** A side's orders in priority order. */
  orders(side: Side): VisibleOrder[] {
    return this.sorted(side).map(({ order }) => order);
  }

  /** Each price with its total lots, best first. */
  levels(side: Side): [price: Decimal, lots: number][] {
    const totals = new Map<Decimal, number>();
    for (const { price, amount } of this.orders(side)) totals.set(price, (totals.get(price) ?? 0) + amount);
    return [...totals];
  }

  /** Equals the `digest` that the exchange publishes for the same `changeId`. */
  digest(): number {
    const lines = (side: Side) =>
      this.sorted(side).map(({ order, ticks }) => `${side} ${order.order_id} ${ticks} ${order.amount}\n`);
    return crc32([...lines('buy'), ...lines('sell')].join(''));
  }

  /** Takes a message of `calx.orders.INSTRUMENT`. A duplicate is ignored; a gap or a wrong digest clears the book. */
  apply(message: OrderByOrderBook): void {
    if (message.type === 'snapshot') {
      this.clear();
      message.bids?.forEach((order) => this.put('buy', order));
      message.asks?.forEach((order) => this.put('sell', order));
    } else if (!this.isLive || message.change_id <= this.changeId) {
      return;
    } else if (message.prev_change_id !== this.changeId) {
      return this.clear();
    }
    for (const { action, direction, order_id, price, amount } of message.changes ?? []) {
      if (amount === 0 || action === 'add' || action === 'replace') this.sides[direction].delete(order_id);
      if (amount > 0) this.put(direction, { order_id, price, amount });
    }
    this.isLive = true;
    this.changeId = message.change_id;
    if (message.digest !== undefined && message.digest !== this.digest()) this.clear();
  }

  clear(): void {
    this.isLive = false;
    this.changeId = 0;
    this.sides.buy.clear();
    this.sides.sell.clear();
  }

  private put(side: Side, order: VisibleOrder): void {
    this.sides[side].set(order.order_id, { order, ticks: ticks(order.price, this.tickSize) });
  }

  private sorted(side: Side): Entry[] {
    const sign = side === 'buy' ? -1 : 1;
    return [...this.sides[side].values()].sort((a, b) => sign * Number(a.ticks - b.ticks));
  }
}

function crc32(ascii: string): number {
  let crc = ~0;
  for (let i = 0; i < ascii.length; i++) {
    crc ^= ascii.charCodeAt(i);
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (0xedb88320 & -(crc & 1));
  }
  return ~crc >>> 0;
}

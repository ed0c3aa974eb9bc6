import { Account } from './account.mjs';
import { fixings, listing, products } from './listing.mjs';
import { Market } from './market.mjs';
import { Options } from './options.mjs';
import { createRandom } from './random.mjs';

const DAY_MS = 86_400_000;
const START_MS = Date.UTC(2026, 6, 31, 9);
const DEMO_DAY_MS = 10_000;

/** Markets, accounts and the venue's clock; `publish(channel, data, account?)` is how it speaks. */
export class Venue {
  isDemo = true;
  /** The rows of `get_demo_roles`. With any, the venue says that it has a tour. */
  roles = /** @type {object[]} */ ([]);
  computePhase = 'OPEN';
  constructor({ seed = 7, keys = { demo: 'demo-secret' }, strikes = 0, still = false } = {}) {
    const random = createRandom(seed);
    this.markets = new Map(listing.map((listed, at) => [listed.wire.instrument_name, new Market(listed, seed + at)]));
    this.indexes = new Map(products.map((product) => [product.code, fixings(product, random)]));
    /** On the first contract; null without strikes. */
    this.options = strikes > 0 ? new Options(listing[0], strikes) : null;
    this.keys = keys;
    this.accounts = new Map();
    this.still = still;
    this.startedMs = this.now();
    /** What is halted, by market. */
    this.halts = {};
    this.publish = () => {};
  }

  authenticate(id, secret) {
    if (!id || this.keys[id] !== secret) return null;
    if (!this.accounts.has(id)) this.accounts.set(id, new Account(id));
    return this.accounts.get(id);
  }

  now() {
    return this.still ? 0 : Date.now();
  }

  state() {
    const venueTime = START_MS + ((this.now() - this.startedMs) / DEMO_DAY_MS) * DAY_MS;
    const date = new Date(venueTime).toISOString().slice(0, 10);
    return {
      venue_time: Math.floor(venueTime),
      venue_time_rate: this.still ? 0 : DAY_MS / DEMO_DAY_MS,
      business_dates: { COMPUTE: date, POWER: date },
      phases: { COMPUTE: this.halts.COMPUTE ? 'HALTED' : this.computePhase, POWER: 'OPEN' },
      market_ids: { COMPUTE: 1, POWER: 2 },
      halts: this.halts,
      ...(this.isDemo && {
        demo_clock: { day_ms: DEMO_DAY_MS, paused: this.still, skipping: false },
        notice: 'Demo market: simulated participants, replayed prices, no real money.',
        notice_translations: { zh: '演示市场：参与者为模拟，价格为回放，不涉及真实资金。' },
      }),
      ...(this.roles.length > 0 && { demo_tour: true }),
      attribution: [
        'GPU rental price data by gpurentalprices.com, CC BY 4.0',
        'Power prices: Bundesnetzagentur | SMARD.de, CC BY 4.0',
      ],
    };
  }

  /** Ends a business day, and with it a contract. */
  expire(name, finalPrice) {
    const market = this.markets.get(name);
    market.expire(finalPrice);
    this.publish(`ticker.${name}.100ms`, market.ticker());
    this.startedMs -= DEMO_DAY_MS;
  }

  step() {
    const now = Date.now();
    for (const [name, market] of this.markets) {
      if (market.expired) continue;
      const { change, trades } = market.step(now);
      this.publish(`book.${name}.100ms`, change);
      if (trades.length > 0) this.publish(`trades.${name}.100ms`, trades);
      if (trades.length > 0 || market.random.chance(0.1)) this.publish(`ticker.${name}.100ms`, market.ticker());
      for (const account of this.accounts.values()) {
        for (const { order, trade } of account.reached(market)) this.tellFill(account, order, [trade]);
      }
    }
  }

  tellFill(account, order, trades) {
    this.publish('user.orders.any.any.raw', order, account);
    if (trades.length > 0) this.publish('user.trades.any.any.raw', trades, account);
    for (const summary of account.summaries(this.markets)) this.publish('user.portfolio.any', summary, account);
  }
}

import { listing } from './listing.mjs';
import { Market } from './market.mjs';
import { proposed } from './proposed.mjs';

const SIGNED_HEAD = 72;
const ENVELOPE_END = 24;
const SET_HALT = 263;
const LIST_INSTRUMENT = 6;
const HOUR = 3_600_000;

const waiting = Object.entries(proposed).map(([name, command], at) => ({
  proposal_id: at + 1,
  privilege: name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase(),
  sender_id: 91,
  since: Date.now(),
  expires: Date.now() + HOUR,
  command,
}));

const account = (id, username, equity, initial_margin, positions) => ({
  id,
  username,
  currency: 'USD',
  equity,
  initial_margin,
  maintenance_margin: initial_margin,
  margin_used: initial_margin / equity,
  kill_switch: false,
  positions,
});

/** What operators alone may read. */
export const operatorReads = {
  'calx.get_processes': () => [
    { name: '0', kind: 'member', state: 'leads', behind_bytes: 0 },
    { name: '1', kind: 'member', state: 'unknown' },
    { name: '127.0.0.1:8080', kind: 'gateway', state: 'ready', connections: 2, behind_events: 3 },
  ],
  'calx.get_listings': ({ markets }) => {
    const months = [...markets.values()]
      .filter(({ wire }) => wire.base_currency === 'H100')
      .map((market) => ({
        month: new Date(market.wire.expiration_timestamp).toISOString().slice(0, 7),
        contract_size: market.wire.contract_size,
        mark_price: market.price(market.mid),
      }));
    const h100 = { product: 'H100', product_id: 1, currency: 'USD', business_date: '2026-08-03', months };
    return { next_instrument_id: 1_000 + markets.size, products: [h100] };
  },
  'calx.get_proposals': () => waiting,
  'calx.get_accounts': () => [
    account(7, 'nimbus', 250_000, 231_000, [{ instrument_name: 'H100-31DEC26', size: 120 }]),
    account(8, 'atlas', 1_000_000, 40_000, []),
  ],
};

/** What operators order. Signatures are the real exchange's matter. */
export const operatorActs = {
  'calx.sign_in_operator': () => ({ sender_id: 92, role: 'operator' }),
  'calx.operate'(venue, { command }) {
    const message = Buffer.from(command, 'hex').subarray(SIGNED_HEAD);
    if (message.readUInt16LE(2) === SET_HALT) {
      const reason = message.subarray(35).toString();
      venue.halts = message[33] === 1 ? { COMPUTE: { since: Date.now(), reason } } : {};
      venue.publish('calx.venue', venue.state());
      return { timestamp: Date.now(), proposal_id: null };
    }
    if (message.readUInt16LE(2) === LIST_INSTRUMENT) {
      const wire = {
        ...listing[0].wire,
        instrument_id: message.readInt32LE(24),
        expiration_timestamp: message.readInt32LE(40) * 24 * HOUR,
        instrument_name: message.subarray(57).toString(),
      };
      venue.markets.set(wire.instrument_name, new Market({ ...listing[0], wire }, 1));
      return { timestamp: Date.now(), proposal_id: null };
    }
    const ordered = (hex) => hex.slice(2 * ENVELOPE_END);
    const same = waiting.findIndex((each) => ordered(each.command) === ordered(message.toString('hex')));
    if (same >= 0) waiting.splice(same, 1);
    return { timestamp: Date.now(), proposal_id: same < 0 ? 99 : null };
  },
};

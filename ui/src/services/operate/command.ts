/** Who sends a command, and which of the sender's commands it is. */
export interface Envelope {
  senderId: number;
  epoch: number;
  sequence: number;
}

type Width = 'uint8' | 'int32' | 'int64';

/** Commands that this page writes: templates and fields of the exchange's catalogue, in its order. */
export const LAYOUTS = {
  RegisterSender: { template: 2, fields: { newSenderId: 'int32', role: 'uint8', accountId: 'int32' } },
  OpenAccount: { template: 7, fields: { accountId: 'int32' }, text: 'name' },
  Deposit: { template: 9, fields: { accountId: 'int32', currency: 'uint8', amountMicros: 'int64' } },
  SetOperatorKey: {
    template: 24,
    fields: {
      operatorSenderId: 'int32',
      role: 'uint8',
      first: 'int64',
      second: 'int64',
      third: 'int64',
      fourth: 'int64',
    },
  },
  ListInstrument: {
    template: 6,
    fields: {
      instrumentId: 'int32',
      productId: 'int32',
      firstFixingDay: 'int32',
      lastFixingDay: 'int32',
      lastTradingDay: 'int32',
      unitsPerLot: 'int32',
      referencePriceMicros: 'int64',
    },
    text: 'symbol',
  },
  Withdraw: { template: 10, fields: { accountId: 'int32', currency: 'uint8', amountMicros: 'int64' } },
  PublishFixing: {
    template: 14,
    fields: { productId: 'int32', day: 'int32', priceMicros: 'int64', contributors: 'int32', status: 'uint8' },
  },
  SetGuarantee: {
    template: 419,
    fields: { accountId: 'int32', guarantorId: 'int32', currency: 'uint8', amountMicros: 'int64' },
  },
  SetHouseCapital: { template: 230, fields: { currency: 'uint8', capitalMicros: 'int64' } },
  BookDeposit: {
    template: 244,
    fields: { accountId: 'int32', currency: 'uint8', amountMicros: 'int64', bookingDay: 'int32' },
    text: 'bankReference',
  },
  SettleWithdrawal: {
    template: 242,
    fields: { accountId: 'int32', withdrawalId: 'int64', paid: 'uint8', bookingDay: 'int32' },
    text: 'bankReference',
  },
  SetAccountStatus: { template: 332, fields: { accountId: 'int32', status: 'uint8' } },
  SetMarketPhase: { template: 15, fields: { marketId: 'int32', businessDay: 'int32', phase: 'uint8' } },
  SetKillSwitch: { template: 80, fields: { accountId: 'int32', pulled: 'uint8' } },
  SetHalt: { template: 263, fields: { subject: 'uint8', subjectNumber: 'int64', halted: 'uint8' }, text: 'reason' },
} as const satisfies Record<string, { template: number; fields: Record<string, Width>; text?: string }>;

export type CommandName = keyof typeof LAYOUTS;
export type Fields<Name extends CommandName> = Record<keyof (typeof LAYOUTS)[Name]['fields'], number | bigint>;

/** What can be halted, and withdrawn, by its code in the catalogue. */
export const HALT_SUBJECTS = { market: 0, product: 1, instrument: 2, proposal: 3 };

/** Bytes of the longest text in a command. */
export const LONGEST_TEXT = 254;

/** Currencies by their codes in the catalogue. */
export const CURRENCIES = ['USD', 'EUR', 'CNY'];

const WIDTHS: Record<Width, number> = { uint8: 1, int32: 4, int64: 8 };
const SCHEMA = 1201;
const SCHEMA_VERSION = 10;
const HEADER = 8;
const ENVELOPE = 16;
const SIGNED = { template: 99, block: 64 };
const SIGNED_HEAD = HEADER + SIGNED.block;

function header(view: DataView, block: number, template: number): void {
  [block, template, SCHEMA, SCHEMA_VERSION].forEach((value, at) => view.setUint16(2 * at, value, true));
}

/** Puts another sender, epoch and sequence into a command; what it orders stays. */
export function address(message: Uint8Array, { senderId, epoch, sequence }: Envelope): Uint8Array<ArrayBuffer> {
  const copy = new Uint8Array(message);
  const view = new DataView(copy.buffer);
  view.setInt32(HEADER, senderId, true);
  view.setInt32(HEADER + 4, epoch, true);
  view.setBigInt64(HEADER + 8, BigInt(sequence), true);
  return copy;
}

/** A command as the exchange reads it, of nobody yet. @param text for those that have one; what is too long is cut */
export function encode<Name extends CommandName>(name: Name, values: Fields<Name>, text = ''): Uint8Array<ArrayBuffer> {
  const { template, fields } = LAYOUTS[name];
  const widths = Object.entries(fields) as [keyof Fields<Name>, Width][];
  const block = widths.reduce((length, [, width]) => length + WIDTHS[width], ENVELOPE);
  const room = 'text' in LAYOUTS[name] ? 1 + LONGEST_TEXT : 0;
  const message = new Uint8Array(HEADER + block + room);
  const view = new DataView(message.buffer);
  header(view, block, template);
  let at = HEADER + ENVELOPE;
  for (const [field, width] of widths) {
    if (width === 'uint8') view.setUint8(at, Number(values[field]));
    else if (width === 'int32') view.setInt32(at, Number(values[field]), true);
    else view.setBigInt64(at, BigInt(values[field]), true);
    at += WIDTHS[width];
  }
  if (room === 0) return message;
  const { written } = new TextEncoder().encodeInto(text, message.subarray(at + 1));
  view.setUint8(at, written);
  return message.slice(0, at + 1 + written);
}

/** The message with its signature in front, as it goes into the log. */
export function sealed(message: Uint8Array, signature: Uint8Array): Uint8Array {
  const whole = new Uint8Array(SIGNED_HEAD + message.length);
  header(new DataView(whole.buffer), SIGNED.block, SIGNED.template);
  whole.set(signature, HEADER);
  whole.set(message, SIGNED_HEAD);
  return whole;
}

export const toHex = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

export const fromHex = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

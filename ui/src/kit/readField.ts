import { readDecimal, readWhole } from '../format/readNumber';

function readUnambiguous(text: string): number | null {
  const [whole, decimal] = [readWhole(text), readDecimal(text)];
  return whole !== null && decimal !== null && whole !== decimal ? null : (whole ?? decimal);
}

const readAmount = (text: string) =>
  text.includes('.') ? readUnambiguous(text) : (readWhole(text) ?? readDecimal(text));

const withSign = (read: (text: string) => number | null) => (text: string) => {
  const [, sign, digits = ''] = /^\s*([-−+]?)(.*)$/.exec(text) ?? [];
  const size = read(digits);
  return size !== null && sign && sign !== '+' ? -size : size;
};

const READERS = {
  whole: readWhole,
  /** A price or a ratio, in which `1.150` is no thousand. */
  decimal: readDecimal,
  /** A sum of money, in which `5,000` is five thousand. The page writes decimals with a point, so `1.125` is not guessed. */
  amount: readAmount,
  /** Money that enters or leaves the venue. `5,000` could be five or five thousand, and is not guessed. */
  tokens: readUnambiguous,
  /** The same through a bank, which moves only whole cents. */
  transfer: (text: string) => {
    const amount = readUnambiguous(text);
    return amount !== null && Number(amount.toFixed(2)) === amount ? amount : null;
  },
  signed: withSign(readDecimal),
  signedAmount: withSign(readAmount),
};

export type NumberKind = keyof typeof READERS;

/** The number that was typed into a field of this kind, or null. */
export const readField = (kind: NumberKind, text: string): number | null => READERS[kind](text);

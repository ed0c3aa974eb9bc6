import { isStrip, type Instrument } from './Instrument';

/** One line of the grid: a month, or a quarter or year, with the contract of each product that has one. */
export interface MonthRow {
  key: string;
  expirationMs: number | null;
  /** The contract's own name for it where it is no single month, such as Q1.27. */
  name: string | null;
  byProduct: Map<string, Instrument>;
}

export const IS_MONTH = /^\d+[A-Z]+\d+$/;

/** Listed contracts by when they end, nearest first, and quarters and years last: months of all products stand together whatever their last days are. */
export function byMonth(instruments: Instrument[]): MonthRow[] {
  const lines = new Map<string, MonthRow>();
  for (const instrument of instruments) {
    const { contract, expirationMs, product } = instrument;
    const isMonth = IS_MONTH.test(contract) && expirationMs !== null;
    const key = isMonth ? new Date(expirationMs).toISOString().slice(0, 7) : contract;
    const line = lines.get(key) ?? { key, expirationMs, name: isMonth ? null : contract, byProduct: new Map() };
    line.byProduct.set(product, instrument);
    lines.set(key, line);
  }
  const last = ({ byProduct }: MonthRow) => Number([...byProduct.values()].some(isStrip));
  return [...lines.values()].sort((a, b) => last(a) - last(b) || (a.expirationMs ?? 0) - (b.expirationMs ?? 0));
}

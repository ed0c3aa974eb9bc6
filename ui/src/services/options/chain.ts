import { monthPart, type Instrument } from '../instruments/Instrument';

/** Both options at one strike. */
export interface Strike {
  strike: number;
  call: Instrument | null;
  put: Instrument | null;
}

/** The options on one month. */
export interface Chain {
  /** The month as its future names it, such as 31AUG26. */
  month: string;
  expirationMs: number | null;
  /** Whether they are exercised into the month's future, instead of paying its average. */
  intoFuture: boolean;
  /** Lowest first. */
  strikes: Strike[];
}

/** Options by month, nearest first. */
export function chainsOf(options: readonly Instrument[]): Chain[] {
  const chains = new Map<string, Chain>();
  for (const option of options) {
    const month = monthPart(option.contract);
    const intoFuture = option.exercise !== null;
    const chain = chains.get(month) ?? { month, expirationMs: option.expirationMs, intoFuture, strikes: [] };
    chains.set(month, chain);
    const strike = option.strike ?? 0;
    let line = chain.strikes.find((known) => known.strike === strike);
    if (!line) chain.strikes.push((line = { strike, call: null, put: null }));
    line[option.optionType === 'put' ? 'put' : 'call'] = option;
  }
  const list = [...chains.values()].sort((a, b) => (a.expirationMs ?? 0) - (b.expirationMs ?? 0));
  for (const { strikes } of list) strikes.sort((a, b) => a.strike - b.strike);
  return list;
}

/**
 * The option that a product's chain opens on: the call nearest to the money, in the wanted month or else in the last.
 *
 * @param priceOf the price of a month's future; without one, the middle strike is taken
 */
export function openingOption(
  options: readonly Instrument[],
  wantedMonth: string,
  priceOf: (month: string) => number | null,
): Instrument | null {
  const chains = chainsOf(options);
  const chain = chains.find(({ month }) => month === wantedMonth) ?? chains.at(-1);
  if (!chain) return null;
  const { strikes, month } = chain;
  const price = priceOf(month) ?? strikes[Math.floor(strikes.length / 2)]!.strike;
  const distance = ({ strike }: Strike) => Math.abs(strike - price);
  const { call, put } = strikes.reduce((nearest, line) => (distance(line) < distance(nearest) ? line : nearest));
  return call ?? put;
}

import type { Wealth } from './summary';

/** A row of `private/home.get_total_history`. */
export interface WorthDay {
  currency: string;
  date: string;
  total: number;
  loans_and_units: number;
}

/**
 * The total with loans and fund units by date. A date for which those are unknown is left out, unless the account has had none.
 *
 * @param financeNow their present value; undefined if the service does not answer
 */
export function totalHistory({ currency, history }: Wealth, stored: WorthDay[], financeNow?: number) {
  const days = stored.filter((day) => day.currency === currency);
  if (!financeNow && days.every((day) => day.loans_and_units === 0)) return history;
  const today = history.at(-1);
  return today && financeNow !== undefined
    ? [...days.filter(({ date }) => date < today.date), { date: today.date, total: today.total + financeNow }]
    : days;
}

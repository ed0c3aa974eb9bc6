import { Money, Stats } from '../../kit';
import type { Summary, Wealth } from './summary';
import { useHomeTexts } from './texts';

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

/** The parts of the total that the ledger does not have. */
export function financeOf(summary: Summary, currency: string) {
  const loans = summary.loans.filter((loan) => loan.currency === currency && loan.state !== 'requested');
  const held = summary.units.filter((each) => each.currency === currency);
  // A defaulted loan is still owed, but its lender cannot count on it.
  const lent = sum(loans.map((loan) => (loan.role === 'lender' && loan.state === 'active' ? loan.outstanding : 0)));
  const owed = sum(loans.map((loan) => (loan.role === 'borrower' ? loan.outstanding : 0)));
  const units = sum(held.map(({ value }) => value ?? 0));
  return { held, lent, owed, units, net: units + lent - owed };
}

/** The total, and then the parts that add up to it. */
export function Figures({ wealth, summary }: { wealth: Wealth; summary: Summary }) {
  const texts = useHomeTexts();
  const { currency } = wealth;
  const { held, lent, owed, units, net } = financeOf(summary, currency);
  const note = summary.unavailable.includes('finance')
    ? texts.totalNote
    : held.some((each) => each.units > 0 && each.value === undefined) && texts.withoutTranches;
  const tile = (label: string, value: number) => ({ label, value: <Money value={value} currency={currency} /> });
  const ifAny = (label: string, value: number) => value !== 0 && tile(label, value);
  return (
    <Stats
      items={[
        { ...tile(texts.total, wealth.total + net), note },
        tile(texts.free, wealth.free),
        tile(texts.margin, wealth.margin),
        tile(texts.heldForCompute, wealth.held_for_compute),
        tile(texts.heldForFinance, wealth.held_for_finance),
        ifAny(texts.heldForOther, wealth.held_for_other),
        ifAny(texts.options, wealth.options),
        ifAny(texts.setAside, wealth.set_aside),
        ifAny(texts.inFunds, units),
        ifAny(texts.lentOut, lent),
        ifAny(texts.borrowed, -owed),
      ]}
    />
  );
}

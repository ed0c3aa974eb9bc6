export interface PoolClass {
  symbol: string;
  interest: number;
  principal: number;
  residual: number;
  balance: number;
  expected_loss: number;
}

export interface PoolReport {
  month: number;
  regime: 'pro_rata' | 'sequential' | 'enforced';
  collected: number;
  fee: number;
  performing: number;
  arrears: number;
  losses: number;
  /** The most senior first. */
  classes: PoolClass[];
}

export interface Step {
  kind: 'poolFee' | 'interest' | 'principal' | 'residual';
  /** Absent for the sponsor's fee. */
  symbol?: string;
  amount: number;
  /** What is left for the steps below. */
  left: number;
}

/** A month's payments in the order of their priority. */
export function waterfallOf({ regime, collected, fee, classes }: PoolReport): Step[] {
  const paid = (kind: 'interest' | 'principal' | 'residual') => (to: PoolClass) => ({
    kind,
    symbol: to.symbol,
    amount: to[kind],
  });
  const toClasses =
    regime === 'enforced'
      ? classes.flatMap((each) => [paid('interest')(each), paid('principal')(each)])
      : [...classes.map(paid('interest')), ...classes.map(paid('principal'))];
  let left = collected;
  return [{ kind: 'poolFee' as const, amount: fee }, ...toClasses, ...classes.slice(-1).map(paid('residual'))].map(
    (step) => ({ ...step, left: (left = Math.max(0, left - step.amount)) }),
  );
}

/** What a new pool would pay if its loans were repaid at once, before any interest or fee has accrued. */
export const ifRepaid = (report: PoolReport): PoolReport => ({
  ...report,
  collected: report.classes.reduce((sum, { balance }) => sum + balance, 0),
  classes: report.classes.map((each) => ({ ...each, principal: each.balance })),
});

export interface Change {
  change_id: number;
  kind:
    | 'scan_range'
    | 'close_out_days'
    | 'volume_threshold'
    | 'open_interest_threshold'
    | 'fund_contribution'
    | 'rating'
    | 'stress_call';
  subject: string;
  account_id?: number;
  before: string;
  after: string;
  reason: string;
  state: 'proposed' | 'announced' | 'in_force' | 'rejected' | 'ended';
  due?: number;
  decided_by?: string;
  extra_margin?: number;
  accounts_short?: number;
}

export interface Product {
  product: string;
  date: string;
  scan_range: number;
  floor: number;
  garch: number;
  historical: number;
  target: number;
  swap_months: string[];
  backtest_days: number;
  exceptions: number;
  coverage: number;
  zone: 'green' | 'yellow' | 'red';
  mean_volume: number;
  open_interest: number;
  volume_threshold: number;
  open_interest_threshold: number;
  depth?: number;
  usual_depth: number;
  thin: boolean;
}

export interface Contribution {
  account_id: number;
  currency: string;
  required: number;
  paid: number;
}

export interface Fund {
  currency: string;
  date: string;
  uncovered: number;
  size: number;
  collected: number;
  covers_two: boolean;
  scenarios: { name: string; uncovered: number; account_ids: number[] }[];
  contributions: Contribution[];
}

export interface Report {
  proposals: Change[];
  changes: Change[];
  products: Product[];
  funds: Fund[];
  ratings: { account_id: number; in_force: string; model: string; reasons: string[] }[];
  alerts: {
    alert_id: number;
    date: string;
    operator: string;
    rule: 'unusual_hours' | 'self_dealing' | 'many_overrides';
    text: string;
    reviewed_by?: string;
  }[];
}

export interface Notices {
  announced: Change[];
  scan_ranges: Record<string, number>;
  contributions: Contribution[];
}

export const percent = (share: number | string) => `${(100 * Number(share)).toFixed(2)} %`;
export const money = (amount: number | string) =>
  Number(amount).toLocaleString('en-US', { minimumFractionDigits: 2, maximumFractionDigits: 2 });

export interface Wealth {
  currency: string;
  total: number;
  history: { date: string; total: number }[];
}

export interface Attention {
  kind: string;
  id?: number;
  currency: string;
  amount?: number;
  due_s: number;
  left_s: number;
}

/** The result of `private/home.get_summary`. */
export interface Summary {
  date: string;
  balances: Wealth[];
  positions: { instrument_name: string; currency: string; lots: number; average_price: number; result: number }[];
  position_count: number;
  leases: {
    lease_id: number;
    state: string;
    model: string;
    gpus: number;
    end_s: number;
    currency: string;
    held: number;
    simulated: boolean;
  }[];
  jobs: { job_id: number; name: string; lease_id: number; state: string }[];
  loans: { loan_id: number; role: string; state: string; currency: string; outstanding: number; next_due_s?: number }[];
  units: { symbol: string; units: number; currency: string; value?: number; investing: number }[];
  month: {
    model: string;
    currency: string;
    hours: number;
    cost: number;
    hedged_hours: number;
    hedge_price?: number;
    hedge_result: number;
  }[];
  attention: Attention[];
  unavailable: string[];
}

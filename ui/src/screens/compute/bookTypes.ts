/** What the page reads of the lease book and of conversions. Times are seconds since 1970. */

import type { Provided, WholePrice } from './types';

export type Side = 'buy' | 'sell';

export interface Span {
  model: string;
  start_s: number;
  end_s: number;
}

export interface BookWindow extends Span {
  node_gpus: number;
  bid?: number;
  offer?: number;
}

export interface Level {
  price: number;
  gpus: number;
  grade: string;
  region?: string;
  all_or_nothing: boolean;
  automatic: boolean;
  simulated: boolean;
}

export interface Depth extends Span {
  bids: Level[];
  offers: Level[];
}

export interface BookTrade extends Span {
  trade_id: number;
  gpus: number;
  region: string;
  price: number;
  simulated: boolean;
}

export interface CurveMonth {
  month: string;
  lease_price?: number;
  gpu_hours: number;
  future_price?: number;
  simulated: boolean;
}

export interface LeaseOrder extends Span {
  order_id: number;
  side: Side;
  state: 'pending' | 'open' | 'filled' | 'cancelled' | 'expired' | 'rejected';
  gpus: number;
  filled_gpus: number;
  price: number;
  reason?: string;
}

export interface BasisQuote {
  quote_id: number;
  instrument_name: string;
  side: Side;
  lots: number;
  basis: number;
}

export interface Sum extends Provided {
  whole_price?: WholePrice;
  quote_id: number;
  instrument_name: string;
  side: Side;
  lots: number;
  start_s: number;
  end_s: number;
  index: number;
  basis: number;
  price: number;
  rent: number;
  hedge_price?: number;
  futures_gain?: number;
  all_in_price?: number;
  all_in_total?: number;
}

export interface Conversion {
  conversion_id: number;
  state: 'pending' | 'done' | 'rejected';
  lease_id: number;
  reason?: string;
  sum: Sum;
}

/** What the maker's process answers at `api/desk`; its classes `Desk`, `DeskMonth` and `OwnTrades` have the units. */

/** Java writes what is not finite as a text. */
export type Figure = number | string;

export interface Shown {
  price: number;
  lots: number;
  volatility: number | null;
}

export interface Series {
  strike: number;
  call: boolean;
  lots: number;
  value: number;
  fitted: number;
  volatility: number;
  marked: number | null;
  bid: Shown | null;
  ask: Shown | null;
}

export interface Month {
  name: string;
  open: boolean;
  forward: number;
  tick: number;
  lots: number;
  greeks: Record<string, Figure>;
  options: Series[];
}

export interface Gauge {
  name: string;
  value: Figure;
  most: number | null;
  action: string | null;
  broken: boolean;
}

export const PARTS = ['total', 'delta', 'gamma', 'vega', 'theta', 'trades', 'hedging', 'fees', 'rest'] as const;

export type DayProfit = Record<`${(typeof PARTS)[number]}Micros` | 'businessDay', number>;

export interface FlowOrder {
  number: number;
  timeMs: number;
  month: string;
  strike: number;
  call: boolean;
  lots: number;
  weight: number;
  movePoints: number;
}

export interface FlowDesk {
  armed: boolean;
  shifts: Record<string, Record<'level' | 'skew' | 'curvature' | 'term', number>>;
  orders: FlowOrder[];
}

export interface Desk {
  flow?: FlowDesk | null;
  months: Month[];
  limits: Gauge[];
  grid: { price: number; volatility: number; days: number; gain: number }[];
  today: DayProfit;
  rules: string[];
  events: string[];
  proposals: { greek: string; side: 'BUY' | 'SELL'; lots: number; option: string; price: string }[];
}

export interface Duty {
  product: string;
  options: boolean;
  kept: boolean;
  quoted: number;
  owed: number;
  requests: number;
  answers: number;
}

export interface Trade {
  number: number;
  timeMs: number;
  instrumentId: number;
  month: string;
  kind: 'CALL' | 'PUT' | 'HEDGE' | 'FUTURE';
  strike: number | null;
  lots: number;
  price: number;
  tick: number;
}

export type ParameterTexts = Record<string, string>;

export interface VenueDesk {
  venue: string;
  state: string;
  ageMs: number;
  desk: Desk | null;
  untold: string[];
  duties: Duty[];
  days: DayProfit[];
  /** An older maker tells none. */
  trades?: Trade[];
  notices: { timeMs: number; text: string }[];
  parameters: ParameterTexts;
}

/** Of a month's prices. */
export const decimalsOf = ({ tick }: { tick: number }): number =>
  tick.toFixed(6).replace(/0+$/, '').split('.')[1]!.length;

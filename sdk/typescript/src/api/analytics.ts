// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
export type Decimal = string;
export type AnalyticsPrice = { date: string; price: Decimal };
export type Horizon = { steps: number; price: Decimal; low?: Decimal; high?: Decimal; uses_factors: boolean; scored: number; error?: Decimal; last_value_error?: Decimal; factors_error?: Decimal; coverage?: Decimal };
export type Outlook = { product: string; currency: string; products: Array<string>; fixings: Array<AnalyticsPrice>; curve: Array<AnalyticsPrice>; factors: Array<string>; horizons: Array<Horizon> };
export type Methods = {
  /** Returns an index, its forward curve and its forecasts. */ 'public/analytics.get_outlook': { params: { product?: string }; result: Outlook };
};
export type Channels = never;

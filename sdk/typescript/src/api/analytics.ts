// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
export type Decimal = string;
export type AnalyticsPrice = { date: string; price: Decimal };
export type BarometerReading = { date: string; measure: string; scope: string; value?: Decimal; status: "observed" | "proxy" | "estimated" | "not-estimable"; simulated: boolean; note: string };
export type Horizon = { steps: number; price: Decimal; low?: Decimal; high?: Decimal; uses_factors: boolean; scored: number; error?: Decimal; last_value_error?: Decimal; factors_error?: Decimal; coverage?: Decimal };
export type IndexFile = { file_name: string; content: string };
export type IndexInfo = { product: string; benchmark: string; product_class: "compute" | "power"; currency: string; unit: "gpu_hour" | "mwh"; model?: string; region?: string; method_page: string; fixings: number; last?: LastFixing };
export type LastFixing = { date: string; price: Decimal; contributors: number; status: "preliminary" | "final" };
export type Outlook = { product: string; currency: string; products: Array<string>; fixings: Array<AnalyticsPrice>; curve: Array<AnalyticsPrice>; factors: Array<string>; horizons: Array<Horizon> };
export type Methods = {
  /** Lists measures of supply, demand and volatility; none until the index has inputs. */ 'public/analytics.get_barometer': { params: Record<string, never>; result: Array<BarometerReading> };
  /** Returns an index, its forward curve and its forecasts. */ 'public/analytics.get_outlook': { params: { product?: string }; result: Outlook };
  /** Lists the indices with their latest fixings. */ 'public/analytics.get_indices': { params: Record<string, never>; result: Array<IndexInfo> };
  /** Downloads an index's history. */ 'public/analytics.get_index_file': { params: { product: string }; result: IndexFile };
};
export type Channels = never;

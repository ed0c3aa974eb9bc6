// Prices, parameters and the payout are whole micros: 2.81 is 2_810_000.
export const ONE: i64 = 1_000_000;

/** Element i of an array that the exchange has passed. */
export function at(array: usize, i: i32): i64 {
  return load<i64>(array + <usize>i * 8);
}

/** The mean of a series, rounded towards zero. It traps if the series is empty. */
export function mean(series: usize, count: i32): i64 {
  let sum: i64 = 0;
  for (let i = 0; i < count; i++) sum += at(series, i);
  return sum / count;
}

export function clamp(value: i64, low: i64, high: i64): i64 {
  return min(max(value, low), high);
}

import { at, mean } from './calx';

/** Pays a fixed amount if the period's average is at or above the strike. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const strike = at(parameters, 0);
  const amount = at(parameters, 1);
  return mean(fixings, count) >= strike ? amount : 0;
}

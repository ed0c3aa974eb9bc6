import { ONE, at, clamp, mean } from './calx';

/** Pays the average's excess over the lower strike, up to the upper strike, for each GPU-hour of a lot. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const lower = at(parameters, 0);
  const upper = at(parameters, 1);
  const hours = at(parameters, 2) / ONE;
  return (clamp(mean(fixings, count), lower, upper) - lower) * hours;
}

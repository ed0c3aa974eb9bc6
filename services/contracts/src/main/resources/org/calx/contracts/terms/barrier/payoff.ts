import { ONE, at } from './calx';

/** An up-and-out call on the last fixing: it pays nothing if any fixing has reached the barrier. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const strike = at(parameters, 0);
  const barrier = at(parameters, 1);
  const hours = at(parameters, 2) / ONE;
  for (let i = 0; i < count; i++) {
    if (at(fixings, i) >= barrier) return 0;
  }
  return max(at(fixings, count - 1) - strike, 0) * hours;
}

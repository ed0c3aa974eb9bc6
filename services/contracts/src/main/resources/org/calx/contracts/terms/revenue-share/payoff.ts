import { ONE, at } from './calx';

/** Pays a share of what one GPU earns above its daily cost, day by day, up to a limit. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const dailyCost = at(parameters, 0);
  const share = at(parameters, 1);
  let profit: i64 = 0;
  for (let i = 0; i < count; i++) {
    const earned = at(fixings, i) * 24 - dailyCost;
    if (earned > 0) profit += earned;
  }
  return min((profit * share) / ONE, at(parameters, 2));
}

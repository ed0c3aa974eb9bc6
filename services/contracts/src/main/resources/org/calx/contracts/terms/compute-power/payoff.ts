import { ONE, at, clamp, mean } from './calx';

/** A floor on a provider's margin: the price of a GPU-hour less the cost of its power. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const floor = at(parameters, 0);
  const maxShortfall = at(parameters, 1);
  // The price of a MWh, converted to the first index's currency, times the MWh of one GPU-hour.
  const powerCost = (mean(second, secondCount) * at(parameters, 2)) / ONE;
  const hours = at(parameters, 3) / ONE;
  return clamp(floor - (mean(fixings, count) - powerCost), 0, maxShortfall) * hours;
}

import { ONE, at, clamp } from './calx';

/** Cover for a price service level: pays for each day above the agreed price, after some days of grace. */
export function payoff(fixings: usize, count: i32, second: usize, secondCount: i32, parameters: usize): i64 {
  const level = at(parameters, 0);
  let breaches: i64 = 0;
  for (let i = 0; i < count; i++) {
    if (at(fixings, i) > level) breaches++;
  }
  const paidDays = clamp(breaches - at(parameters, 1) / ONE, 0, at(parameters, 2) / ONE);
  return paidDays * at(parameters, 3);
}

import type { Instrument } from '../instruments/Instrument';
import type { Balance, Position } from './records';

/**
 * The price of the contract at which the account would reach its maintenance margin if no other price moved; null where there is no
 * such price, and for options, which do not gain by the price alone.
 */
export function marginCallPrice(
  { lots, markPrice }: Pick<Position, 'lots' | 'markPrice'>,
  { kind, contractSize }: Pick<Instrument, 'kind' | 'contractSize'>,
  { available, initialMargin, maintenanceMargin }: Pick<Balance, 'available'> & Partial<Balance>,
): number | null {
  if (kind === 'option' || lots === 0 || markPrice === null || available === null) return null;
  const cushion = available + (initialMargin ?? 0) - (maintenanceMargin ?? initialMargin ?? 0);
  const price = markPrice - cushion / (lots * contractSize);
  return price > 0 ? price : null;
}

import { Note } from '../../kit';
import type { WholePrice } from './types';
import { useWholePrice } from './useWholePrice';

/** States a quote's tax, storage and cost of leaving. */
export function WholePriceNote({ price }: { price?: WholePrice }) {
  const text = useWholePrice()(price);
  return text ? <Note>{text}</Note> : null;
}

import { Note, ONCE, usePolled } from '../../kit';
import { useGrid } from './useGrid';

/** States the venue's commission on new rentals, if it takes one. */
export function CommissionNote() {
  const { t } = useGrid();
  const percent = usePolled<{ percent: number }>('public/grid.get_commission', {}, ONCE).value?.percent;
  return percent ? <Note>{t.commissionNote(percent)}</Note> : null;
}

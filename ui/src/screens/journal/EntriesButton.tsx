import { lazy, Suspense } from 'react';
import { Button, Dialog } from '../../kit';
import { useTranslated } from '../../sections/section';
import type { DealProps } from './Entries';

const Entries = lazy(() => import('./Entries'));

/** Opens a deal's journal in a dialog. */
export function EntriesButton({ small = true, ...deal }: DealProps & { small?: boolean }) {
  const title = useTranslated({ en: 'Entries', zh: '分录' });
  return (
    <Dialog title={title} trigger={<Button small={small}>{title}</Button>}>
      {() => (
        <Suspense>
          <Entries {...deal} />
        </Suspense>
      )}
    </Dialog>
  );
}

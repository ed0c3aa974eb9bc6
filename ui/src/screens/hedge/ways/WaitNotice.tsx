import { lazy, Suspense } from 'react';
import { useVisitor } from '../../../sections/useVisitor';
import type { Plan } from '../usePlan';

const WaitOffer = lazy(async () => ({ default: (await import('./WaitOffer')).WaitOffer }));

/** Loads the offer to wait only for a visitor who could take it. */
export function WaitNotice({ plan }: { plan: Plan }) {
  const { roles, services } = useVisitor();
  if (!services?.risk || !roles.includes('trade') || !plan.planned.some(({ lots }) => lots > 0)) return null;
  return (
    <Suspense>
      <WaitOffer plan={plan} />
    </Suspense>
  );
}

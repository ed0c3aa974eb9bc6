import { lazy, Suspense, useEffect, type ComponentType } from 'react';
import { useStore } from 'zustand';
import { useRoute } from '../../sections/useRoute';
import { useVisitor } from '../../sections/useVisitor';
import { useExchange, useLinkState } from '../../services/context';
import { AccountsPanel } from './AccountsPanel';
import { ContractsPanel } from './ContractsPanel';
import { FixingsPanel } from './FixingsPanel';
import { MakersPanel } from './MakersPanel';
import { MarketsPanel } from './MarketsPanel';
import css from './operate.module.css';
import { ProcessesPanel } from './ProcessesPanel';

const ProposalsPanel = lazy(() => import('./ProposalsPanel'));
const PAGES: Partial<Record<string, ComponentType>> = {
  inbox: lazy(() => import('./InboxPage')),
  customers: lazy(() => import('../access/CustomersView')),
  figures: lazy(() => import('./FiguresPage')),
  setup: lazy(() => import('./SetupPage')),
};

/** The venue's day and its customers. An operator who has signed in sees every account; acting needs the signing key. */
export function OperateDoor() {
  const isStaff = useVisitor().roles.includes('operator');
  const { operator } = useExchange();
  const isLive = useLinkState() === 'live';
  useEffect(() => {
    if (isStaff && isLive) void import('../../services/operate/keptKey').then(({ resumeKey }) => resumeKey(operator));
  }, [isStaff, isLive, operator]);
  const [page] = useRoute();
  const OpenPage = PAGES[page];
  return OpenPage ? (
    <Suspense>
      <OpenPage />
    </Suspense>
  ) : (
    <VenueView isStaff={isStaff} />
  );
}

function VenueView({ isStaff }: { isStaff: boolean }) {
  const signs = useStore(useExchange().operator.store, (state) => state.operator !== null);
  return (
    <main className={css.main} data-signs={isStaff}>
      <MarketsPanel className={css.markets} />
      {isStaff && <AccountsPanel className={css.accounts} />}
      {signs && (
        <Suspense>
          <ProposalsPanel className={css.waiting} />
        </Suspense>
      )}
      {isStaff && <ProcessesPanel className={css.processes} />}
      <ContractsPanel className={css.contracts} />
      <FixingsPanel className={css.fixings} />
      <MakersPanel className={css.makers} />
    </main>
  );
}

import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { useRoute } from '../../sections/useRoute';
import { useVisitor } from '../../sections/useVisitor';
import { useExchange } from '../../services/context';
import { AccountsPanel } from './AccountsPanel';
import { ContractsPanel } from './ContractsPanel';
import { FixingsPanel } from './FixingsPanel';
import { MakersPanel } from './MakersPanel';
import { MarketsPanel } from './MarketsPanel';
import css from './operate.module.css';
import { ProcessesPanel } from './ProcessesPanel';

const ProposalsPanel = lazy(() => import('./ProposalsPanel'));
const CustomersView = lazy(() => import('../access/CustomersView'));

/** The venue's day and its customers. An operator who has signed in sees every account; acting needs the signing key. */
export function OperateDoor() {
  const isStaff = useVisitor().roles.includes('operator');
  const [page] = useRoute();
  return page === 'customers' ? (
    <Suspense>
      <CustomersView />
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

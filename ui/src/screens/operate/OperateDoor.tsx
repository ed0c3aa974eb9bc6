import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useVisitor } from '../../sections/useVisitor';
import { useExchange } from '../../services/context';
import button from '../shared/button.module.css';
import { AccountsPanel } from './AccountsPanel';
import { ContractsPanel } from './ContractsPanel';
import { FixingsPanel } from './FixingsPanel';
import { MakersPanel } from './MakersPanel';
import { MarketsPanel } from './MarketsPanel';
import css from './operate.module.css';
import { ProcessesPanel } from './ProcessesPanel';

const ProposalsPanel = lazy(() => import('./ProposalsPanel'));
const CustomersView = lazy(() => import('../access/CustomersView'));

const VIEWS = ['venue', 'customers'] as const;

/** The venue's day and its customers. An operator who has signed in sees every account; acting needs the signing key. */
export function OperateDoor() {
  const { t } = useTranslation();
  const isStaff = useVisitor().roles.includes('operator');
  const [view, setView] = useState<(typeof VIEWS)[number]>('venue');
  return (
    <>
      {isStaff && (
        <div className={css.views}>
          {VIEWS.map((name) => (
            <button
              key={name}
              type="button"
              className={name === view ? button.primary : button.plain}
              aria-pressed={name === view}
              onClick={() => setView(name)}
            >
              {t(`operate.views.${name}`)}
            </button>
          ))}
        </div>
      )}
      {isStaff && view === 'customers' ? (
        <Suspense>
          <CustomersView />
        </Suspense>
      ) : (
        <VenueView isStaff={isStaff} />
      )}
    </>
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

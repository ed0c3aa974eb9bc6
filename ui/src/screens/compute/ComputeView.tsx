import { lazy, Suspense } from 'react';
import { Failure, Page, SignInFirst, usePolled } from '../../kit';
import { useRoute } from '../../sections/useRoute';
import { BookView } from './BookView';
import { OpenRequests } from '../hedge/requests/OpenRequests';
import { ConvertView } from './ConvertView';
import { FleetView } from './FleetView';
import { InstancePage, InstancesPage } from './InstancesPage';
import { LeasePage } from './LeasePage';
import { LeasesPage } from './LeasesPage';
import { RentPage } from './RentPage';
import type { Info } from './types';
import { useGrid } from './useGrid';

const ContractsView = lazy(() => import('./ContractsView'));

/** The compute market, for a buyer and for a provider. */
export function ComputeView() {
  const { t, signedIn } = useGrid();
  const [page, id] = useRoute();
  const { value: info, error } = usePolled<Info>('public/grid.get_info');
  const { title, lead } = t.pages[page as keyof typeof t.pages];
  if (!info || (!signedIn && page !== 'rent' && page !== 'book')) {
    return (
      <Page title={title} lead={lead}>
        {info ? <SignInFirst>{t.signIn}</SignInFirst> : <Failure text={error} />}
      </Page>
    );
  }
  if (page === 'leases') return id ? <LeasePage key={id} leaseId={Number(id)} info={info} /> : <LeasesPage {...info} />;
  if (page === 'instances') return id ? <InstancePage key={id} name={id} {...info} /> : <InstancesPage {...info} />;
  if (page === 'provide') return <FleetView {...info} />;
  return (
    <Page title={title} lead={lead}>
      {page === 'rent' && <RentPage {...info} />}
      {page === 'book' && <BookView {...info} />}
      {page === 'requests' && <OpenRequests />}
      {page === 'contracts' && (
        <Suspense>
          <ContractsView />
        </Suspense>
      )}
      {page === 'convert' && <ConvertView />}
    </Page>
  );
}

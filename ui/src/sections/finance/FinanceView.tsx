import { useState } from 'react';
import { Empty } from '../../screens/shared/Empty';
import { Segmented } from '../../screens/shared/Segmented';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import { Bids } from './Bids';
import { Policies, Receivables } from './Covering';
import css from './finance.module.css';
import { Funds, Pools, Units } from './Investing';
import { LeaseReceivables, PledgedLeases, Swaps } from './Leasing';
import { Loans, Movements, Titles } from './Lending';
import { TEXTS } from './texts';

const TABS = {
  funds: [Units, Bids],
  loans: [Loans, Titles, PledgedLeases],
  pools: [Pools, Units, Bids],
  receivables: [Receivables, LeaseReceivables],
  swaps: [Swaps],
  policies: [Policies],
  movements: [Movements],
};
type Tab = keyof typeof TABS;

/** Funds for everybody, and the other products for accounts. */
export function FinanceView() {
  const t = useTranslated(TEXTS);
  const signedIn = useVisitor().roles.length > 0;
  const [tab, setTab] = useState<Tab>('funds');
  return (
    <main className={css.main}>
      <Segmented
        label={t.view}
        value={tab}
        onChange={setTab}
        options={(Object.keys(TABS) as Tab[]).map((value) => ({ value, text: t[value] }))}
      />
      {tab === 'funds' && <Funds />}
      {signedIn ? TABS[tab].map((Part, at) => <Part key={tab + at} />) : <Empty>{t.signIn}</Empty>}
    </main>
  );
}

import { useStore } from 'zustand';
import css from '../../screens/access/access.module.css';
import { Panel } from '../../screens/shared/Panel';
import { Table, type Column } from '../../screens/shared/Table';
import { useExchange } from '../../services/context';
import { usePolled } from '../compliance/api';
import { useVisitor } from '../useVisitor';
import { PeoplePanel } from './PeoplePanel';
import { useAccountTexts } from './texts';

const STANDING_POLL_MS = 2_000;

interface Bank {
  currency: string;
  holder: string;
  account: string;
  bank?: string;
}

/** What a new customer does next, how to pay in, and the account's people. */
export function AccountView() {
  return (
    <main className={css.page}>
      <Steps />
      <PayIn />
      <PeoplePanel />
    </main>
  );
}

function Steps() {
  const texts = useAccountTexts();
  const { services, roles } = useVisitor();
  const isFunded = useStore(useExchange().account.store, ({ balances }) => balances.some(({ equity }) => !!equity));
  return (
    <Panel title={texts.start}>
      {services?.supervision === undefined ? (
        <p className={css.note}>{texts.verified}</p>
      ) : (
        <Standing applies={roles.includes('manage')} />
      )}
      <p className={css.note}>{isFunded ? texts.funded : texts.unfunded}</p>
      <p className={css.note}>
        {texts.use}{' '}
        {services?.grid !== undefined && (
          <>
            <a href="#compute">{texts.rent}</a>
            {' · '}
          </>
        )}
        <a href="#hedge">{texts.hedge}</a>
        {' · '}
        <a href="#trade">{texts.trade}</a>
      </p>
    </Panel>
  );
}

function Standing({ applies }: { applies: boolean }) {
  const texts = useAccountTexts();
  const { data, error } = usePolled<{ status: string }>('get_standing', {}, STANDING_POLL_MS);
  if (!data) return <p className={css.note}>{error}</p>;
  return (
    <p className={css.note}>
      {data.status === 'active' ? texts.verified : texts.unverified}{' '}
      {data.status !== 'active' && applies && <a href="#standing">{texts.apply}</a>}
    </p>
  );
}

function PayIn() {
  const texts = useAccountTexts();
  const { data, error } = usePolled<{ reference: string; banks: Bank[] }>('private/identity.get_pay_in', {}, 0);
  const columns = (['currency', 'holder', 'account', 'bank'] as const).map((key): Column<Bank> => ({
    key,
    head: texts[key],
    start: true,
    cell: (bank) => bank[key],
  }));
  return (
    <Panel title={texts.payIn}>
      {error && <p className={css.error}>{error}</p>}
      {data && (
        <p className={css.note}>
          {texts.quote} <code>{data.reference}</code>
        </p>
      )}
      {data?.banks.length === 0 && <p className={css.note}>{texts.noBanks}</p>}
      {!!data?.banks.length && (
        <Table label={texts.payIn} columns={columns} rows={data.banks} rowKey={(bank) => bank.currency} />
      )}
    </Panel>
  );
}

import { useStore } from 'zustand';
import { useVisitor } from '../../sections/useVisitor';
import { isPersonal } from '../../services/account/session';
import { useExchange } from '../../services/context';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import css from './access.module.css';
import { BankAccountsTable, type BankAccount } from './BankAccountsTable';
import { KeysPanel } from './KeysPanel';
import { Form, RowButton, Time } from './parts';
import { useTexts } from './texts';
import { useRows } from './useAction';

interface Session {
  id: string;
  created_at: number;
  address: string;
}

/** A customer's keys and bank accounts, and a person's sessions. */
export function SecurityView() {
  const { roles } = useVisitor();
  const { status, clientId } = useStore(useExchange().session.store);
  const isPerson = clientId !== null && isPersonal(clientId);
  if (status !== 'signedIn') return <main className={css.page} />;
  return (
    <main className={css.page}>
      {roles.includes('manage') && <KeysPanel />}
      {isPerson && roles.includes('withdraw') && <BankAccountsPanel />}
      {isPerson && <SessionsPanel currentId={clientId} />}
    </main>
  );
}

function BankAccountsPanel() {
  const texts = useTexts();
  const { api } = useExchange();
  const { rows, run, busy, fault } = useRows<BankAccount>('private/identity.get_bank_accounts');
  return (
    <Panel title={texts.banks}>
      <BankAccountsTable
        rows={rows}
        onRemove={(address) => run(() => api.call('private/identity.remove_bank_account', { address }))}
      />
      <Form
        fields={[
          { name: 'address', label: texts.address, maxLength: 64 },
          { name: 'code', label: texts.code, inputMode: 'numeric', autoComplete: 'one-time-code' },
        ]}
        submit={texts.addBank}
        busy={busy}
        onSubmit={(values) => run(() => api.call('private/identity.add_bank_account', values))}
      />
      {fault}
    </Panel>
  );
}

function SessionsPanel({ currentId }: { currentId: string }) {
  const texts = useTexts();
  const { api } = useExchange();
  const { rows, run, fault } = useRows<Session>('private/identity.get_sessions');
  const end = (id: string) => run(() => api.call('private/identity.end_session', { id }));
  const columns: Column<Session>[] = [
    { key: 'since', head: texts.since, start: true, cell: (row) => <Time ms={row.created_at} /> },
    { key: 'from', head: texts.from, start: true, cell: (row) => row.address },
    {
      key: 'act',
      head: texts.actions,
      cell: ({ id }) => (id === currentId ? texts.current : <RowButton text={texts.end} onClick={() => end(id)} />),
    },
  ];
  return (
    <Panel title={texts.sessions}>
      <Table label={texts.sessions} columns={columns} rows={rows} rowKey={(row) => row.id} />
      {fault}
    </Panel>
  );
}

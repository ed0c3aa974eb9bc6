import { useState } from 'react';
import { useVisitor } from '../../sections/useVisitor';
import { useExchange } from '../../services/context';
import { OperatorControl } from '../operate/OperatorControl';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import css from './access.module.css';
import { AccountPanel } from './AccountPanel';
import { BankAccountsTable, type BankAccount } from './BankAccountsTable';
import { KeysPanel } from './KeysPanel';
import { Form, RowButton } from './parts';
import { useTexts } from './texts';
import { useAction, useRows } from './useAction';
import { UsersPanel } from './UsersPanel';
import { WithdrawalsPanel } from './WithdrawalsPanel';

interface Customer {
  account_id: number;
  name: string;
  status?: 'active' | 'restricted' | 'frozen' | 'closed';
  deposit_reference?: string;
  bank_accounts?: BankAccount[];
}

/** The gateway's own list, for a venue without the identity service. It has a row for each currency. */
interface Balance {
  id: number;
  username: string;
}

const SHOWN = 10;

function customersOf(rows: (Customer | Balance)[]): Customer[] {
  const customers = rows.map((row) => ('id' in row ? { account_id: row.id, name: row.username } : row));
  return [...new Map(customers.map((customer) => [customer.account_id, customer])).values()];
}

/** Onboarding: accounts, their deposits, keys, users and bank accounts. */
export default function CustomersView() {
  const texts = useTexts();
  const { api } = useExchange();
  const hasIdentity = useVisitor().services?.identity !== undefined;
  const [query, setQuery] = useState('');
  const [selectedId, setSelectedId] = useState(0);
  const { rows, reload, run, busy, fault } = useRows<Customer | Balance>(
    hasIdentity ? 'private/identity.get_customers' : 'private/calx.get_accounts',
    hasIdentity ? { query: query || undefined, count: SHOWN } : {},
  );
  const customers = customersOf(rows);
  const selected = customers.find((customer) => customer.account_id === selectedId);

  const open = ({ name }: { name: string }) =>
    run(async () => {
      const opened = await api.call<Customer>('private/identity.open_account', { name });
      setQuery(opened.name);
      setSelectedId(opened.account_id);
    });
  const find = (values: { query: string }) => {
    setQuery(values.query);
    setSelectedId(0);
    return Promise.resolve(false);
  };
  const columns: Column<Customer>[] = [
    { key: 'id', head: texts.account, start: true, cell: (row) => row.account_id },
    { key: 'name', head: texts.name, start: true, cell: (row) => row.name },
    { key: 'status', head: texts.status, start: true, cell: (row) => row.status && texts[row.status] },
    {
      key: 'act',
      head: texts.actions,
      cell: (row) => <RowButton text={texts.select} onClick={() => setSelectedId(row.account_id)} />,
    },
  ];

  return (
    <main className={css.page}>
      <Panel title={texts.customers} actions={<OperatorControl />}>
        {hasIdentity && (
          <Form
            fields={[{ name: 'query', label: texts.search, required: false }]}
            submit={texts.find}
            busy={busy}
            onSubmit={find}
          />
        )}
        <Table label={texts.customers} columns={columns} rows={customers} rowKey={(row) => String(row.account_id)} />
        {hasIdentity ? (
          <Form
            fields={[{ name: 'name', label: texts.name, maxLength: 140 }]}
            submit={texts.openAccount}
            busy={busy}
            onSubmit={open}
          />
        ) : (
          <p className={css.note}>{texts.noIdentity}</p>
        )}
        {fault}
      </Panel>
      {selected && <Selected key={selected.account_id} customer={selected} onChange={reload} />}
      {!selected && <WithdrawalsPanel />}
      {!selected && hasIdentity && <UsersPanel accountId={0} />}
    </main>
  );
}

function Selected({ customer, onChange }: { customer: Customer; onChange: () => void }) {
  const texts = useTexts();
  const { api } = useExchange();
  const { run, busy, fault } = useAction(onChange);
  const { account_id: accountId, bank_accounts: bankAccounts } = customer;
  const change = (address: string, action: string) =>
    run(() => api.call('private/identity.set_bank_account', { account_id: accountId, address, action }));
  return (
    <>
      <AccountPanel
        accountId={accountId}
        name={customer.name}
        depositReference={customer.deposit_reference}
        onChange={onChange}
      />
      <KeysPanel accountId={accountId} />
      {bankAccounts && <UsersPanel accountId={accountId} />}
      {bankAccounts && (
        <Panel title={texts.banks}>
          <BankAccountsTable rows={bankAccounts} onRemove={(id) => change(id, 'remove')} />
          <Form
            fields={[
              { name: 'address', label: texts.address, maxLength: 64 },
              { name: 'action', label: texts.wait, options: { add: texts.waitYes, add_now: texts.waitNo } },
            ]}
            submit={texts.addBank}
            busy={busy}
            onSubmit={({ address, action }) => change(address, action)}
          />
          {fault}
        </Panel>
      )}
    </>
  );
}

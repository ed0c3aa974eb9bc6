import { useState } from 'react';
import { useExchange } from '../../services/context';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import { Form, RowButton, ShownOnce } from './parts';
import { useTexts } from './texts';
import { useRows } from './useAction';

type Role = 'admin' | 'member' | 'trader' | 'viewer' | 'provider' | 'operator' | 'compliance' | 'regulator';

/** The roles that go together most often; the command line sets any. */
const CUSTOMER_CHOICES: Role[][] = [
  ['trader'],
  ['viewer'],
  ['provider'],
  ['trader', 'provider'],
  ['admin'],
  ['member'],
];
const STAFF_CHOICES: Role[][] = [['operator'], ['compliance'], ['regulator']];

interface User {
  user_id: number;
  username: string;
  role: Role;
  account_id: number;
  method: 'invited' | 'password' | 'oidc';
}

/** The users of an account, or the staff for account 0. */
export function UsersPanel({ accountId }: { accountId: number }) {
  const texts = useTexts();
  const { api } = useExchange();
  const { rows, run, busy, fault } = useRows<User>('private/identity.get_users');
  const { rows: held, reload } = useRows<{ user_id: number; roles: Role[] }>('private/identity.get_roles');
  const rolesOf = (user: User) => held.find((each) => each.user_id === user.user_id)?.roles ?? [user.role];
  const [links, setLinks] = useState<string[]>([]);
  const title = accountId === 0 ? texts.staff : texts.users;

  const invite = (username: string, [role, ...others]: string[], reset: boolean) =>
    run(async () => {
      const params = { username, role, other_roles: others, account_id: accountId, reset };
      const { token } = await api.call<{ token: string }>('private/identity.invite', params);
      reload();
      setLinks([`${location.origin}${location.pathname}#invite=${token}`]);
    });
  const act = (method: string, user: User) => run(() => api.call(method, { user_id: user.user_id }));

  const named = (roles: Role[]) => roles.map((role) => texts[role]).join(' + ');
  const columns: Column<User>[] = [
    { key: 'name', head: texts.username, start: true, cell: (user) => user.username },
    { key: 'role', head: texts.role, start: true, cell: (user) => named(rolesOf(user)) },
    { key: 'method', head: texts.method, start: true, cell: (user) => texts[user.method] },
    {
      key: 'act',
      head: texts.actions,
      cell: (user) => (
        <>
          <RowButton text={texts.signOut} onClick={() => act('private/identity.end_user_sessions', user)} />
          <RowButton
            text={texts.reset}
            confirm={texts.confirmReset}
            onClick={() => invite(user.username, rolesOf(user), true)}
          />
          <RowButton
            text={texts.remove}
            confirm={texts.confirmRemove}
            onClick={() => act('private/identity.remove_user', user)}
          />
        </>
      ),
    },
  ];
  const roles = Object.fromEntries(
    (accountId === 0 ? STAFF_CHOICES : CUSTOMER_CHOICES).map((each) => [each.join(), named(each)]),
  );

  return (
    <Panel title={title}>
      <Table
        label={title}
        columns={columns}
        rows={rows.filter((user) => user.account_id === accountId)}
        rowKey={(user) => user.username}
      />
      <Form
        fields={[
          { name: 'username', label: texts.username, maxLength: 140 },
          { name: 'role', label: texts.role, options: roles },
        ]}
        submit={texts.invite}
        busy={busy}
        onSubmit={({ username, role }) => invite(username, role.split(','), false)}
      />
      <ShownOnce values={links} />
      {fault}
    </Panel>
  );
}

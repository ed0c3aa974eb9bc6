import { fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { UsersPanel } from '../../src/screens/access/UsersPanel';
import { show } from './showWithAnswers';

const ADMIN = { user_id: 1, username: 'ada', role: 'admin', account_id: 4, method: 'invited' };

it.each([
  { users: [], mails: true, username: 'bob@lab.example', role: 'admin', mail_language: 'en' },
  { users: [ADMIN], mails: true, username: 'bob', role: 'member' },
  { users: [{ ...ADMIN, account_id: 5 }], mails: false, username: 'bob@lab.example', role: 'admin' },
])('an operator invites $username as $role, with mail: $mails', async ({ users, mails, ...expected }) => {
  const answers = {
    get_users: users,
    get_roles: [],
    get_access_options: { mails },
    get_settings: { values: {} },
    invite: { token: 't' },
  };
  const call = show(() => <UsersPanel accountId={4} />, answers, ['operator']);
  fireEvent.click(await screen.findByText('Invite'));
  screen.getByText('Only rents machines.');
  fireEvent.change(screen.getByLabelText('User name'), { target: { value: expected.username } });
  fireEvent.submit(screen.getByRole('form'));
  await screen.findByText(/#invite=t/);
  expect(call).toHaveBeenCalledWith('private/identity.invite', {
    ...expected,
    account_id: 4,
    other_roles: [],
    reset: false,
  });
});

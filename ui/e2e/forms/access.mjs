import assert from 'node:assert/strict';
import { authenticator, startProvider } from './identity.mjs';
import { unique } from './stage.mjs';

const PASSWORD = 'correct horse battery staple';

async function signUp(user, stage, name) {
  const email = `${name}@example.com`;
  await user.arrive(null, 'markets');
  await user.page.getByTestId('log-in').click();
  await user.page.getByRole('link', { name: 'New here? Sign up' }).click();
  await user.send('Send me the link', { 'E-mail address': email });
  await user.see(`We have sent a mail to ${email}`);
  await user.page.goto(await stage.mailedLink(email));
  await user.see('Read the terms');
  await user.look('sign-up');
  await user.send('Open the account', {
    'Name of your organisation, or your own': name,
    'I have read and accept the terms': true,
  });
  await user.see('Scan the QR code');
  return email;
}

async function choose(user, item) {
  await user.page.getByTestId('account').press('Enter');
  await user.page.getByRole('menuitem', { name: item }).press('Enter');
}

/** From a stranger to a job's output, with single sign-on. */
export async function newcomer(user, stage) {
  const name = unique('lab');
  await stage.provider(2.4);
  const provider = await startProvider(stage.oidcPort, name);
  try {
    const email = await signUp(user, stage, name);
    await user.send('Use single sign-on');
    await user.see('Example Clearing Ltd');
    await choose(user, 'Log out');
    await user.go('signin');
    await user.send('Use single sign-on');
    await user.see(email, user.page.getByTestId('account'));
  } finally {
    provider.close();
  }
  await user.go('account');
  // The reference is RF, two check digits, CALX and the account's number.
  const id = Number(/CALX(\d+)/.exec(await user.panel('Pay in').locator('code').innerText())[1]);
  await stage.operate(`deposit --account ${id} --amount 5000`);
  await user.see('Your account has money');
  await user.look('account');

  await user.page.getByTestId('door-compute').click();
  await user.fill(user.page.getByRole('form', { name: /^Rent for/ }), { 'GPUs or cores': 8, Hours: 2 });
  await user.send('Rent for at most 38.40 USD');
  await user.send('Run', { 'Shell command': 'nvidia-smi' });
  await user.see('This machine is simulated', user.page.getByRole('log'));
  await user.page.getByTestId('door-home').click();
  await user.see('H100');
  await user.look('home');
}

/** A person with a password looks after the account's keys, bank accounts and people. */
export async function admin(user, stage) {
  const email = await signUp(user, stage, unique('firm'));
  await user.look('invitation');
  const code = authenticator(await user.page.locator('code').innerText());
  await user.send('Accept the invitation', {
    'New password, at least 12 characters': PASSWORD,
    'Six-digit code': await code(),
  });

  const colleague = `${unique('colleague')}@example.com`;
  await user.ask('Invite', { 'E-mail address': colleague, Role: /viewer/ });
  assert.match(await stage.mailedLink(colleague), /#confirm=/);
  await user.ask('Remove', {}, { within: user.row(colleague) });
  await user.ask('Set budget', { 'Monthly budget for leases; empty for no limit': '5,000' });
  await user.see('5,000.00');

  await choose(user, 'API keys');
  await user.ask(
    'Create key',
    { Scopes: /Read and trade/, 'Lifetime in days (optional)': 30 },
    { screen: 'key-dialog' },
  );
  await user.see('Copy this now');
  const first = await user.page.locator('code').first().innerText();
  await user.ask('Rotate');
  await user.row(first).waitFor({ state: 'detached' });
  await user.look('keys');
  await user.ask('Revoke');
  await user.see('There is no key');

  await choose(user, 'Bank accounts');
  await user.ask('Register a bank account', {
    'IBAN or account details': 'DE02120300000000202051',
    'Six-digit code': await code(),
  });
  await user.see('DE02120300000000202051');
  await user.look('banks');
  await user.ask('Remove');
  await choose(user, 'Statements');
  await user.look('statements');
  await choose(user, 'Margin notices');
  await user.look('notices');

  await choose(user, 'Log out');
  await user.go('signin');
  await user.look('sign-in');
  await user.send('Sign in', { 'User name': email, Password: PASSWORD, 'Six-digit code': await code() });
  await user.see('Getting started');
  await choose(user, 'Sessions');
  await user.see('this session');
}

import assert from 'node:assert/strict';
import { unique } from './stage.mjs';

const FUTURE = 'H100-30APR27';

/** A customer applies and disputes a trade, and two officers deal with that and with a case. */
export async function compliance(user, stage) {
  const { page } = user;
  const name = unique('Jane');
  const [customer, other] = [await stage.customer('applicant'), await stage.customer('other')];
  await stage.call(other, 'private/sell', { instrument_name: FUTURE, amount: 1, price: 2.5 });
  const { order } = await stage.call(customer, 'private/buy', { instrument_name: FUTURE, amount: 1, price: 2.5 });
  await user.arrive(customer, 'standing');
  await user.send('Submit', {
    'Legal name': name,
    'Country code, such as DE': 'de',
    'Postal address, in Latin letters': 'Musterstrasse 1, Berlin',
    'Date of birth': '1980-05-17',
    'Passport number': unique('C01'),
    'Own bank accounts': 'DE02120300000000202051',
    'Years with derivatives': 5,
    'I can bear losing more than my deposit': true,
    'I understand that futures and options are leveraged, that my positions can be liquidated without notice, and that I can lose more than I deposit': true,
  });
  const passport = { name: 'passport.png', mimeType: 'image/png', buffer: Buffer.alloc(100_000, 7) };
  await page.getByLabel('Passport or certificate').setInputFiles(passport);
  await user.see(/^Documents1$/, user.panel('Status'));
  await page.getByLabel('Passport or certificate').and(page.locator(':enabled')).waitFor();
  await user.look('verification');

  await user.go('activity');
  const trade = user.row(FUTURE);
  await user.button('Receipt', trade).click();
  assert.match(await user.download(page.getByRole('button', { name: '↓ Receipt 1' })), /\.tlog-proof$/);
  await user.look('receipt');
  await page.keyboard.press('Escape');
  await user.ask('Dispute', { 'What is wrong': `${name} did not order this` }, { within: trade });
  await user.look('activity');
  await user.go('standing/disputes');
  await user.see('did not order this');
  await user.look('disputes');

  await user.arrive(await stage.keyOf(0, 'compliance'), 'compliance/applications');
  const card = page.getByRole('article').filter({ hasText: name });
  await user.look('applications');
  await user.ask('Approve', { Reason: 'checked' }, { within: card });
  await user.go('compliance/disputes');
  await card.waitFor();
  await user.look('staff-disputes');
  for (const step of ['Answer', 'Decide', 'Close the dispute'])
    await user.ask(step, { 'Note or reason': 'The log shows the order' }, { within: card });
  await user.go('compliance/rules');
  await user.ask('Try a rule', { Name: 'large-close' }, { reviewed: true });
  await user.look('rules');
  await user.ask('Disarm');
  await user.go('compliance/orders');
  await user.fill(page, { 'Order number': order.order_id.replace(/\D/g, '') });
  await page.getByRole('slider').press('End');
  await user.look('replay');
  await user.go('compliance/cases');
  await user.ask('Open a case', { Account: customer.id, Reason: 'A tip' });
  await user.ask('Add note', { 'Note or reason': 'Called the customer' });
  await user.ask('Propose', { Action: /Dismiss/, 'Note or reason': 'Nothing found' });
  const opened = await page.locator('button[aria-current=true] strong').innerText();
  await user.look('cases');
  await user.arrive(await stage.keyOf(0, 'compliance'), 'compliance');
  await page.getByRole('button', { name: opened }).click();
  await user.ask('Approve: Dismiss');
}

/** An operator opens and funds an account, lists a month and halts the market. */
export async function operator(user, stage) {
  const name = unique('Acme');
  await user.arrive(await stage.keyOf(0, 'operator'), 'trade');
  await user.page.getByRole('link', { name: 'Console' }).click();
  await user.page.getByTestId('page-customers').click();
  await user.page.getByTestId('operator-key').setInputFiles(`${stage.folder}/venue/keys/operator.pem`);
  await user.page.getByTestId('operator').waitFor();
  await user.ask('Open account', { Name: name });
  await user.send('Book deposit', { Amount: '2500.50', 'Bank’s reference': name });
  await user.see('Done.');
  await user.ask('Create key');
  await user.ask('Invite', { 'User name': `${name}@example.com` });
  await user.see('#invite=');
  await user.ask('Register a bank account', { 'IBAN or account details': 'DE02120300000000202051' });
  for (const step of ['Sign out', 'Reset', 'Remove']) await user.ask(step, {}, { within: user.panel('Users') });
  await user.send('Set status', { Status: /restricted/ });
  await user.see('restricted', user.row(name));
  await user.look('customers');

  const dialog = user.page.getByRole('dialog');
  await user.go('operate');
  await user.page.getByTestId('list').click();
  const symbol = (await dialog.locator('[type=submit]').innerText()).split(' ').at(-1);
  await user.look('list-dialog');
  await dialog.locator('[type=submit]').click();
  await user.see(symbol, user.page.locator('#contracts tbody'));
  await user.page.getByTestId('halt').first().click();
  await dialog.getByRole('textbox').fill('A drill');
  await user.page.keyboard.press('Enter');
  await user.page.getByTestId('resume').click();
  await user.page.getByTestId('resume').waitFor({ state: 'detached' });
  await user.look('operate');
}

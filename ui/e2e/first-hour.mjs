/**
 * A new venue's first hour, in the browser alone: from the link of `calx up` to a customer's job and a second operator.
 *
 *   node e2e/first-hour.mjs LINK SMTP_PORT [SHOTS]
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { openBrowser } from './browser.mjs';
import { plugIn } from './forms/passkeys.mjs';
import { createUser } from './forms/user.mjs';
import { faultsOf } from './look.mjs';

const [link, mailPort, shots] = process.argv.slice(2);
const { origin } = new URL(link);
const PUBLIC_PAGES = ['markets', 'markets/supply', 'trade', 'hedge', 'compute', 'finance', 'payoffs'];
const CONSOLE_PAGES = ['operate', 'operate/inbox', 'operate/customers', 'operate/figures', 'risk'];
const MIN_CHARACTERS = 80;
const startMs = Date.now();
const people = [];
const reached = (what) => console.log(`${Math.round((Date.now() - startMs) / 1000)} s: ${what}`);

/** Each person has a browser profile and an authenticator of their own. */
async function arrive(context, address) {
  const user = createUser(await context.newPage(), origin, { shots });
  people.push(user);
  await plugIn(user.page);
  await user.page.goto(address);
  return user;
}

async function createPasskey(user) {
  await user.send('Create a passkey');
  await user.send('I have saved them');
  await user.page.getByTestId('account').waitFor();
}

/** Notes a failure that need not end the story. */
const check = (user, what, attempt) => attempt().catch((error) => user.faults.push(`${what}: ${error.message}`));

const stepOf = (user, id) => user.page.locator(`#step-${id}`);

/** Sends a step's form, and waits until the venue has ticked the step or the form has failed. */
async function take(user, id, button, values, isReviewed = true) {
  const step = stepOf(user, id);
  await user.send(button, values);
  if (isReviewed) await user.button('Confirm', step).and(step.locator(':enabled')).press('Enter');
  await step.getByText('Done', { exact: true }).or(step.getByRole('alert')).first().waitFor();
  assert.deepEqual(await step.getByRole('alert').allInnerTexts(), []);
  reached(id);
}

async function noScreenIsBlank(user) {
  for (const fragment of [...PUBLIC_PAGES, ...CONSOLE_PAGES]) {
    await user.go(fragment);
    // Otherwise the screen before could pass for this one.
    await user.page.reload();
    await user.page.getByTestId('account').waitFor();
    await check(user, fragment, async () => {
      await user.page.waitForFunction((min) => {
        const text = document.querySelector('main')?.innerText ?? '';
        return text.length > min && !text.includes('Loading…');
      }, MIN_CHARACTERS);
      await user.look(`new-${fragment.replace('/', '-')}`);
    });
  }
}

async function openMarket(owner) {
  await owner.go('operate/setup');
  await owner.page.getByTestId('operator').waitFor();
  await owner.button('Open the account').waitFor();
  await owner.look('setup-open');
  owner.faults.push(...(await faultsOf(owner.page)));
  await take(owner, 'name', 'Save and apply', { 'The venue’s name': 'Ada\'s "GPU" ${HOME}' }, false);
  await take(owner, 'prices', 'Publish the price', { Product: /H100/, 'Price per GPU-hour or MWh': '2.50' });
  await take(owner, 'capital', 'Set the capital', { Currency: /USD/, 'Total capital': '250000' });
  await take(owner, 'maker', 'Start the maker', { 'The maker’s capital': '1000000' });

  const server = { 'Mail server and port': `127.0.0.1:${mailPort}` };
  const addresses = { 'Sender’s address': 'noreply@example.com', 'Send the test to': 'owner@example.com' };
  await owner.send('Send a test mail', { ...server, ...addresses });
  await owner.see(/not sent.*STARTTLS/, stepOf(owner, 'mail'));
  await owner.fill(stepOf(owner, 'mail'), { Encryption: /None/ });
  await owner.send('Send a test mail');
  await owner.see('has accepted a mail', stepOf(owner, 'mail'));

  await take(owner, 'provider', 'Rent out this machine', { 'Price of one, per hour': '0.05' });
  const customer = { 'Customer’s name': 'Acme Lab', 'User name of its admin': 'lab@example.com' };
  await take(owner, 'customer', 'Open the account', { ...customer, Deposit: '5000', 'Bank’s reference': 'TX-1' });
  return stepOf(owner, 'customer').locator('code', { hasText: '#invite=' }).innerText();
}

async function rentAndRun(customer) {
  await createPasskey(customer);
  await customer.go('trade');
  await check(customer, 'the house maker quotes both sides of 2.50', async () => {
    await customer.page.locator('button[data-instrument^="H100-"]').first().click();
    for (const price of [/2\.4\d/, /2\.5[1-9]/]) await customer.page.locator('#book', { hasText: price }).waitFor();
  });
  await customer.look('priced');
  await customer.go('compute/rent');
  await customer.fill(customer.page.getByRole('form', { name: /^Rent for/ }), { 'GPUs or cores': 1, Hours: 2 });
  await customer.send('Rent for at most 0.10 USD');
  await customer.send('Run', { 'Shell command': 'echo $((6 * 7)); sleep 600' });
  await customer.see('42', customer.page.getByRole('log'));
  await customer.see('running', customer.panel('Jobs'));
  reached('a running job');
  await customer.look('job');
  await customer.go('home');
  await customer.see('Total by business date');
  await customer.look('home');
}

async function finish(owner, browser) {
  await owner.page.bringToFront();
  await take(owner, 'backup', 'Take a backup', {}, false);
  await owner.see('myvenue-backups', stepOf(owner, 'backup'));
  await owner.look('setup-done');
  await owner.page.getByRole('link', { name: 'Open the customer’s page' }).click();
  await check(owner, 'the customer’s page', () => owner.see('running', owner.row('Job')));
  await owner.look('customer');
  await owner.go('operate/figures');
  await owner.see('250,000.00');
  await owner.look('figures');

  await owner.go('operate/customers');
  await owner.ask('Invite', { 'User name': 'second@example.com' }, { within: owner.panel('Staff') });
  const invitation = await owner.page.locator('code', { hasText: '#invite=' }).innerText();
  const second = await arrive(await browser.newContext({ viewport: owner.page.viewportSize() }), invitation);
  await createPasskey(second);
  await second.go('operate/setup');
  assert.match(await second.download(second.button('Create my key')), /^operator-\w+\.pem$/);
  const code = await stepOf(second, 'second-operator').getByRole('status').locator('code').innerText();
  await second.look('second-key');

  // The first operator's key has outlasted a reload.
  await owner.go('operate/setup');
  await owner.page.reload();
  const label = 'Code of your colleague’s key';
  await owner.send('Add the operator', { [label]: code.slice(1) });
  await owner.see('incomplete or mistyped');
  await owner.fill(owner.page, { [label]: code });
  await owner.send('Add the operator');
  await owner.button('Confirm').and(owner.page.locator(':enabled')).press('Enter');
  await owner.see('9 of 9 steps are done');
  await second.page.reload();
  await second.see('100', second.page.getByTestId('operator'));
  reached('a second operator');

  await second.button('Remove key').click();
  await second.page.getByTestId('operator-key').waitFor({ state: 'attached' });
}

const context = await openBrowser({ door: '' });
const faults = [];
try {
  const owner = await arrive(context, link);
  await owner.button('Continue').waitFor();
  await owner.look('claim');
  await owner.send('Continue', { 'Name or email address': 'owner@example.com' });
  await createPasskey(owner);
  await owner.see('0 of 9 steps are done');
  await noScreenIsBlank(owner);
  await rentAndRun(await arrive(context, await openMarket(owner)));
  await finish(owner, context.browser());
} catch (error) {
  faults.push(error.stack);
  for (const [at, { page }] of people.entries()) {
    faults.push(...(await page.getByRole('alert').allInnerTexts()));
    if (shots) await page.screenshot({ path: join(shots, `failed-${at}.png`), fullPage: true });
  }
}
faults.push(...people.flatMap((user) => user.faults));
faults.forEach((fault) => console.error(`FAIL  ${fault}`));
await context.close();
process.exit(faults.length === 0 ? 0 : 1);

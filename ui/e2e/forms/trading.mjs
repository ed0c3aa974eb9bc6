import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { eventually, unique } from './stage.mjs';

const FUTURE = 'H100-31MAR27';

/** A broker's client signs in on its page, and an order reaches the venue's book. */
export async function broker(user, stage) {
  const { page } = user;
  const folder = `${stage.folder}/${unique('broker')}`;
  const url = `http://127.0.0.1:${stage.brokerPort}`;
  const { client_id, client_secret } = await stage.customer('broker');
  await writeFile(`${folder}.json`, JSON.stringify({ client_id, client_secret }), { mode: 0o600 });
  const ports = ['--http', stage.brokerPort, '--fix', stage.brokerPort + 1];
  await stage.ask(
    'calx',
    'broker',
    'init',
    folder,
    '--venue',
    `alpha=${stage.url}`,
    '--key',
    `${folder}.json`,
    ...ports,
  );
  await stage.ask('start', 'broker', 'run', folder);
  await eventually(() => fetch(url));
  const said = await stage.ask('calx', 'broker', 'client', 'ann', '--deposit', 20_000, '--dir', folder);
  const [, secret] = /secret (\w+)/.exec(said);
  await eventually(async () => {
    const answer = await fetch(`${url}/api/instruments`, { headers: { authorization: `Bearer ann:${secret}` } });
    assert.match(await answer.text(), new RegExp(`"${FUTURE}"[^}]*"margin":[1-9]`));
  });

  await page.goto(url);
  await page.getByLabel('Name').fill('ann');
  await page.getByLabel('Secret').fill(secret);
  await user.button('Sign in').click();
  await page.getByRole('combobox', { name: 'Instrument' }).selectOption(FUTURE);
  await page.getByRole('textbox', { name: 'Lots', exact: true }).fill('3');
  await page.getByRole('textbox', { name: 'Limit' }).fill('2.45');
  await user.button('Buy').click();
  await user.see('working', page.getByRole('group', { name: 'Child orders' }));
  await user.button('Cancel').click();
  await user.see('cancelled', user.panel('Orders'));
}

/** A stranger reads an index, and a customer buys a payoff. */
export async function markets(user, stage) {
  await user.arrive(null, 'analytics');
  await user.see('Contributors');
  assert.match(await user.download(user.button('Download CSV')), /\.csv$/);
  await user.look('markets');
  await user.go('markets/supply');
  await user.look('supply');

  const period = ['--first-day', '2027-02-01', '--last-day', '2027-02-26'];
  await stage.ask(
    'calx',
    'contract',
    'list',
    'call-spread',
    '--index',
    'H100',
    ...period,
    '--dir',
    `${stage.folder}/venue`,
  );
  const seller = await stage.customer('writer');
  const name = await eventually(
    async () => (await stage.call(seller, 'public/contracts.get_payoffs'))[0].instrument_name,
  );
  await stage.call(seller, 'private/sell', { instrument_name: name, amount: 2, price: 60 });
  await user.arrive(await stage.customer('holder'), 'payoffs');
  await user.send('Buy at 60.00', { Lots: 2 });
  await user.see('Lots filled: 2');
  await user.look('payoffs');
}

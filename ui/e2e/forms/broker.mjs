import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { eventually, unique } from './stage.mjs';

const FUTURE = 'H100-31MAR27';
const CALL = 'H100.MAR27-26FEB27-2-C';

let started;

/** Runs the stage's one broker, and resolves to its folder. */
async function startBroker(stage, url) {
  const folder = `${stage.folder}/broker`;
  const { client_id, client_secret } = await stage.customer('broker');
  await writeFile(`${folder}.json`, JSON.stringify({ client_id, client_secret }), { mode: 0o600 });
  const venue = ['--venue', `alpha=${stage.url}`, '--key', `${folder}.json`];
  const ports = ['--http', stage.brokerPort, '--fix', stage.brokerPort + 1];
  await stage.ask('calx', 'broker', 'init', folder, ...venue, ...ports);
  await stage.ask('start', 'broker', 'run', folder);
  await eventually(() => fetch(url));
  return folder;
}

/** A new client signs in on the broker's page and bids for three lots, with a double click. */
async function bid(user, stage, instrument, price) {
  const { page } = user;
  const [url, name] = [`http://127.0.0.1:${stage.brokerPort}`, unique('client')];
  const folder = await (started ??= startBroker(stage, url));
  const said = await stage.ask('calx', 'broker', 'client', name, '--deposit', 20_000, '--dir', folder);
  const [, secret] = /secret (\w+)/.exec(said);
  await eventually(async () => {
    const answer = await fetch(`${url}/api/instruments`, { headers: { authorization: `Bearer ${name}:${secret}` } });
    assert.match(await answer.text(), new RegExp(`"${instrument}"[^}]*"margin":[1-9]`));
  });

  await page.goto(url);
  await user.look('broker-sign-in');
  await user.fill(page, { Name: name, Secret: secret });
  await page.keyboard.press('Enter');
  await page.getByRole('combobox', { name: 'Instrument' }).selectOption(instrument);
  await user.fill(page, { Lots: 3, Limit: price });
  await user.button('Buy').dblclick();
}

/** A broker's client buys an American call and exercises it. */
export async function exercise(user, stage) {
  await stage.operate(`list-options --future ${FUTURE} --last-trading 2027-02-26 --strike 2.00 --style AMERICAN`);
  await stage.call(await stage.customer('writer'), 'private/sell', { instrument_name: CALL, amount: 3, price: 0.5 });
  await bid(user, stage, CALL, '0.50');
  await user.see(CALL, user.panel('Positions'));
  await user.button('Exercise').click();
  await user.see(FUTURE, user.panel('Positions'));
  await user.button('Sign out').click();
}

/** A client's order reaches the venue's book once, and is cancelled. */
export async function broker(user, stage) {
  await bid(user, stage, FUTURE, '2.45');
  await user.see('working', user.page.getByRole('group', { name: 'Child orders' }));
  await user.look('broker');
  await user.button('Cancel').click();
  await user.see('cancelled', user.panel('Orders'));
  assert.equal(await user.panel('Orders').locator('tbody tr').count(), 1);
  await user.button('Sign out').click();
}

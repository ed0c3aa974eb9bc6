import assert from 'node:assert/strict';
import { eventually } from './stage.mjs';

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

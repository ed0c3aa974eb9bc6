/**
 * Three customers of a German venue, whose VAT rises from 19 % to 21 % at 23:00 UTC. Each rents 8 GPUs for 16 net an hour:
 *
 *   by card   20:00 to 22:00                       32         19 %
 *   by bank   22:00 to 23:00                       16         19 %
 *             23:00 to 00:10:21                    18.76      21 %
 *             a fifth of the rest, up to 08:00     25.048     21 %
 *
 * So each is invoiced 91.81 net, and gets back the rest of 50 by card and 500 by bank.
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { eventually } from './stage.mjs';
import { signUp, sitDown } from './stranger.mjs';
import { createUser } from './user.mjs';

const IBAN = 'DE02120300000000202051';
const CARD_ACCOUNT = 900;
const CARD_ACCOUNT_CENTS = 200_000;

/** A price is that of a whole rental and of its release. */
const WITHOUT_VAT = {
  prices: [
    ['32.00', '6.40'],
    ['160.00', '32.00'],
  ],
  money: { billed: '91.81', fee: '25.05', card: '18.00', cash: '440.19', total: '458.19' },
};

const toCents = (amount) => Math.round(amount * 100);

/** An invoice is its category of EN 16931, its VAT and its total. */
const CUSTOMERS = [
  {
    name: 'Basalt GmbH',
    country: 'DE',
    taxId: 'DE136695976',
    quotes: ['6.08 EUR of VAT at 19 %.', '33.28 EUR of VAT at 19 %, then 21 %.'],
    invoices: ['S 9.12 57.12', 'S 9.20 53.01'],
    prices: [
      ['38.08', '7.62'],
      ['193.28', '38.72'],
    ],
    money: { billed: '110.13', fee: '30.31', card: '11.92', cash: '427.95', total: '439.87' },
  },
  {
    name: 'Quartz & Fils SAS',
    country: 'FR',
    taxId: 'FR 32 123456789',
    quotes: ['by reverse charge', 'by reverse charge'],
    invoices: ['AE 0.00 91.81'],
    ...WITHOUT_VAT,
  },
  {
    name: 'Ada Flint',
    country: 'US',
    taxId: '',
    quotes: ['No VAT is charged.', 'No VAT is charged.'],
    invoices: ['O 0.00 91.81'],
    ...WITHOUT_VAT,
  },
];

/**
 * The German provider earns 97.5 % of the rent and all fees: 167.08 with 26.68 of VAT, and 157.32 with 27.30.
 * It gets the buyers' 293.74368 less 2.5 % of their rent of 213.3396, and the venue owes it the rest.
 */
const BALANCES = {
  'Assets:Bank': 2191.67,
  'Assets:CardReceipts': 96.83,
  'Liabilities:Customers:Cash': -288.41019,
  'Liabilities:Customers:CardCredit': 0,
  'Liabilities:Customers:Held': 0,
  'Liabilities:Customers:Withdrawals': 0,
  'Liabilities:Suspense': 0,
  'Liabilities:Tax:Output': -18.32,
  'Liabilities:Tax:Input': 53.98,
  'Income:Rent': -275.43,
  'Expenses:ProviderRent': 270.42,
  'Expenses:CardFees': 5.25,
};

async function setClock(stage, time) {
  // A cluster meters only the leases that it has heard of before the clock jumps.
  await stage.operate('clock --wait');
  await stage.ask('report');
  await stage.operate(`clock --set 2027-${time}Z --hold --wait`);
  await stage.ask('report');
}

const books = (stage, command) => stage.ask('calx', 'books', ...command.split(' '), '--dir', `${stage.folder}/venue`);

/** Books a day's transfers, each a reference with its cents, from the bank's statement. */
async function bookStatement(stage, date, openingCents, transfers) {
  let cents = openingCents;
  const rows = transfers.map(([reference, amount]) => {
    cents += amount;
    return `${date},${(amount / 100).toFixed(2)},EUR,${(cents / 100).toFixed(2)},${reference}\n`;
  });
  const file = `${stage.folder}/venue/bank/${date}.csv`;
  await mkdir(`${stage.folder}/venue/bank`, { recursive: true });
  await writeFile(file, `date,amount,currency,balance,reference\n${rows.join('')}`);
  await stage.operate(`reconcile --statement ${file} --book`);
}

async function openVenue(stage) {
  await setClock(stage, '01-30T20:00:00');
  await stage.operate(`deposit --account ${CARD_ACCOUNT} --amount ${CARD_ACCOUNT_CENTS / 100} --currency EUR`);
  const [, id] = /account (\d+)/i.exec(await stage.operate('account open --name Halle'));
  const key = await stage.keyOf(id, 'read,manage,provider');
  const details = { name: 'Halle GmbH', address: 'Am Werk 2, 06108 Halle', country: 'DE', tax_id: 'DE811907980' };
  await stage.call(key, 'private/grid.set_billing_details', details);
  await stage.ask('join', (await stage.call(key, 'private/grid.create_join_token')).token, 'halle', 2.38);
  await stage.operate(`provider admit --account ${id}`);
}

async function join(stage, { user, email }) {
  await sitDown(user);
  await signUp(user, stage, email);
}

async function payIn(stage, customer) {
  const { user } = customer;
  await user.go('billing/invoices');
  await user.send('Save details', {
    'Registered name': customer.name,
    'Street, postcode and city': '1 Market Street, 10115 Town',
    Country: customer.country,
    'VAT or tax number': customer.taxId,
  });
  await user.see('Saved.');
  await user.go('billing/pay');
  customer.reference = await user.panel('Pay in').locator('code').innerText();
  await user.look('pay-in');
  await user.page.getByRole('main').getByRole('link', { name: 'Pay by card' }).first().click();
  await user.send('Go to checkout', { Amount: 50 });
  await user.button('Pay').click();
  await user.see('paid', user.panel('Card payments'));
}

async function rent(user, hours, [total, fee], tax) {
  await user.go('machines/period');
  await user.fill(user.page.getByRole('form', { name: /^Rent for/ }), { 'GPUs or cores': 8, Hours: hours });
  for (const text of [`Whole price: ${total} EUR`, tax, `fee of ${fee} EUR`]) await user.see(text);
  await user.look('quote');
  await user.send(/^Rent for/);
  await user.button('Release').waitFor();
}

async function leaveEarly(stage, { user, money }) {
  await user.see(`Leaving now costs a release fee of ${money.fee} EUR`);
  await user.ask('Release');
}

async function settle(stage, { user, money }) {
  await user.go('security/close');
  await user.see('dispute window');
  await user.look('closing');
  await user.ask('Pay ended leases');
  await user.go('home');
  await user.see(money.total);
  await user.look('home');
  await user.go('billing');
  for (const amount of [money.total, money.cash, money.card, money.billed]) await user.see(amount);
  await user.see(money.fee, user.row('Fee for leaving early'));
  await user.look('costs');
}

async function withdraw(stage, customer) {
  const { user } = customer;
  await user.go('billing/withdraw');
  await user.ask('Register a bank account', { 'IBAN or account details': IBAN });
  await stage.operate(
    `bank-account add --account ${/CALX0*(\d+)/.exec(customer.reference)[1]} --address ${IBAN} --now`,
  );
  await user.ask('Withdraw all', {}, { reviewed: true });
  customer.withdrawal = /RF\d\dCALXW\d+/.exec(await user.row(customer.money.cash).innerText())[0];
  await user.look('withdraw');
}

async function issueNow({ user }) {
  await user.page.bringToFront();
  await user.go('billing/invoices');
  await user.ask('Issue now');
  await user.see('9.20', user.row('53.01'));
  await user.look('invoices');
}

const summarise = (ubl) =>
  [/<cac:TaxCategory>\s*<cbc:ID>(\w+)/, /TaxAmount[^>]*>([\d.]+)/, /TaxInclusiveAmount[^>]*>([\d.]+)/]
    .map((pattern) => pattern.exec(ubl)[1])
    .join(' ');

async function close(stage, { user, email, invoices }) {
  const files = [];
  user.page.on('download', (file) => file.suggestedFilename().endsWith('.xml') && files.push(file));
  await user.go('security/close');
  await user.see('Nothing is left');
  await user.ask('Close the account');
  await user.see('The account is closed');
  await eventually(() => assert.equal(files.length, invoices.length));
  const saved = await Promise.all(files.map(async (file) => summarise(await readFile(await file.path(), 'utf8'))));
  assert.deepEqual(saved.sort(), invoices);
  await eventually(async () => assert.match(await stage.ask('mail', email), /last invoices attached/));
}

async function checkRefunds(stage) {
  const events = JSON.parse(await stage.ask('stripe')).filter(({ type }) => type.startsWith('refund.'));
  const refunds = new Map(events.map(({ data: { object } }) => [object.id, `${object.amount} ${object.currency}`]));
  assert.deepEqual([...refunds.values()].sort(), ['1192 eur', '1800 eur', '1800 eur']);
}

async function checkBooks(stage) {
  await eventually(async () =>
    assert.match(await books(stage, 'client-money --json'), /"statement_date":"2027-01-31"/),
  );
  const { balances } = JSON.parse(await books(stage, 'close 2027-01 --json'));
  const input = await books(stage, 'export 2027-01 --format hledger');
  const report = execFileSync('hledger', ['-f', '-', 'balance', '-N', '-O', 'csv'], { input, encoding: 'utf8' });
  const taxes = (await books(stage, 'tax 2027-01')).replace(/ +/g, ' ');
  assert.match(taxes, /sale reverse charge 0 % FR FR32123456789 91.81 0.00/);
  assert.match(taxes, /sale standard 21 % DE 43.81 9.20/);
  for (const [account, expected] of Object.entries(BALANCES)) {
    assert.equal(balances.find((row) => row.account === account)?.closing ?? 0, expected, account);
    assert.equal(Number(new RegExp(`"${account}","(\\S+) EUR"`).exec(report)?.[1] ?? 0), expected, account);
  }
}

/** Quotes, invoices, cards, bank, books and hledger agree to the cent. */
export async function billing(visitor, stage, options) {
  const url = stage.url.replace('127.0.0.1', 'localhost');
  const customers = [];
  for (const customer of CUSTOMERS) {
    // The screens are the same for all, so only the first customer's are checked.
    const user = createUser(await visitor.page.context().newPage(), url, customers.length === 0 ? options : {});
    customers.push({ ...customer, user, email: `${customer.country.toLowerCase()}@example.com` });
  }
  const each = async (step) => {
    for (const customer of customers) {
      await customer.user.page.bringToFront();
      await step(stage, customer);
    }
  };
  await openVenue(stage);
  await each(join);
  await each(payIn);
  const deposits = customers.map(({ reference }) => [reference, 50_000]);
  await bookStatement(stage, '2027-01-30', CARD_ACCOUNT_CENTS, deposits);
  await each((_, { user, prices, quotes }) => rent(user, 2, prices[0], quotes[0]));
  await setClock(stage, '01-30T22:00:00');
  await each((_, { user, prices, quotes }) => rent(user, 10, prices[1], quotes[1]));
  await setClock(stage, '01-31T00:10:21');
  await each(leaveEarly);
  await setClock(stage, '01-31T00:15:00');
  await each(settle);
  await each(withdraw);
  const payouts = customers.map(({ withdrawal, money }) => [withdrawal, -toCents(money.cash)]);
  await bookStatement(stage, '2027-01-31', CARD_ACCOUNT_CENTS + 150_000, payouts);
  await issueNow(customers[0]);
  await each(close);
  await eventually(() => checkRefunds(stage));
  await setClock(stage, '02-01T12:00:00');
  await checkBooks(stage);
  visitor.faults.push(...customers.flatMap(({ user }) => user.faults));
}

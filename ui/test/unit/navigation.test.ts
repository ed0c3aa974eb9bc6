import { expect, it } from 'vitest';
import { navigationOf, type Link } from '../../src/sections/navigation';
import type { Visitor } from '../../src/sections/section';
import { doorOf } from '../../src/services/door/door';

const SERVICES = ['analytics', 'contracts', 'finance', 'grid', 'home', 'identity', 'records', 'risk', 'supervision'];
const visitor = (roles: Visitor['roles']): Visitor => ({
  roles,
  services: Object.fromEntries(SERVICES.map((name) => [name, true])),
  isDemo: false,
  isPerson: true,
  hasMaker: false,
});
const titles = (links: Link[]) => links.map(({ title, isOpen }) => (isOpen ? `[${title.en}]` : title.en));

it('a customer navigates by purpose, and finds the rest in the account menu', () => {
  const { main, tabs, account, other } = navigationOf(visitor(['read', 'trade', 'withdraw', 'manage']), 'payoffs');
  expect(titles(main).slice(-6)).toEqual(['Compute', 'Hedge', '[Trade]', 'Finance', 'Markets', 'Billing']);
  expect(titles(tabs)).toEqual(['Futures and options', '[Payoffs]']);
  expect(titles(account)).toEqual(expect.arrayContaining(['API keys', 'Verification', 'Disputes']));
  expect(other).toEqual([]);
});

it('Billing joins the ways in and out, under their old links too', () => {
  const { tabs } = navigationOf(visitor(['read', 'withdraw']), 'card');
  expect(titles(tabs)).toEqual(expect.arrayContaining(['Pay in', 'Withdraw', '[Card]', 'Statements']));
  expect(doorOf('#security/banks')).toBe('billing');
});

it('staff have a console of their own', () => {
  expect(navigationOf(visitor(['compliance', 'regulator']), 'trade').other).toMatchObject([{ href: '#compliance' }]);
  const { main, tabs } = navigationOf(visitor(['operator']), 'operate', 'customers');
  expect(titles(main)).toEqual(['[Operate]', 'Risk']);
  expect(titles(tabs)).toEqual(['Venue', 'Inbox', '[Customers]', 'Figures', 'Setup']);
});

it("a page that the visitor lacks gives way to the section's first", () => {
  const { tabs } = navigationOf(visitor(['read']), 'security', 'keys');
  expect(titles(tabs)).toContain('[Sessions]');
  expect(titles(tabs)).not.toContain('API keys');
});

it('the links of earlier releases open their sections', () => {
  const kept = 'hedge compute finance trade payoffs maker statements chain standing compliance operate security signin';
  for (const name of kept.split(' ')) expect(doorOf(`#${name}`)).toBe(name);
  expect([doorOf('#analytics'), doorOf('#compute/leases/7'), doorOf('#ticket')]).toEqual(['markets', 'compute', null]);
});

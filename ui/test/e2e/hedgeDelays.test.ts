import { expect, it } from 'vitest';
import { eventually, fake, KEY, page, text, visit } from './visit';

visit({ door: 'hedge' });

const outcome = () => page.getByTestId('done').getAttribute('data-outcome');
const sentOrders = () =>
  (fake.venue.authenticate('demo', 'demo-secret') as { ordersByClientId: Map<string, object> }).ordersByClientId.size;

async function priceTwoMonths() {
  await page.goto(`${fake.url}/${KEY}`);
  await page.getByTestId('deposit').getByText('$').waitFor();
  await page.selectOption('select[name=from]', '2026-09');
  await page.selectOption('select[name=to]', '2026-10');
  await page.getByTestId('price-total').getByText('over 2 months').waitFor();
}

it('a hedge whose answers are lost is unknown, and then locked in without a click', async () => {
  await priceTwoMonths();
  await page.getByTestId('review').click();
  fake.fallSilentAt('private/buy');
  await page.getByTestId('lock-in').click();
  await eventually(() => Promise.resolve(sentOrders())).toBe(2);
  fake.goDown();
  await eventually(outcome).toBe('unknown');
  expect(await page.getByTestId('done').getByRole('button').count()).toBe(0);
  fake.comeBack();
  await eventually(outcome).toBe('all');
  expect(sentOrders()).toBe(2);
});

it('a hedge waits for the end of an auction, and keeps its limits', async () => {
  await priceTwoMonths();
  fake.venue.computePhase = 'AUCTION';
  await eventually(() => text('pause')).toContain('in an auction');
  await page.getByTestId('review').click();
  await page.getByTestId('lock-in').click();
  await page.getByTestId('waiting').waitFor();
  expect(sentOrders()).toBe(0);

  const october = fake.venue.markets.get('H100-31OCT26')!;
  october.asks.clear();
  october.asks.set(2 * october.mid, 100);
  fake.venue.computePhase = 'OPEN';
  await eventually(outcome).toBe('part');
  expect(await text('done')).toMatch(/October 2026\s+Nobody was left/);
});

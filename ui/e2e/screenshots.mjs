/**
 * Takes the manual's pictures from a running demo, in which it rents eight GPUs.
 *
 *   node e2e/screenshots.mjs LINK [FOLDER]     a trader's link that the demo prints; docs/images unless named
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openBrowser } from './browser.mjs';

const [link, folder = fileURLToPath(new URL('../../docs/images', import.meta.url))] = process.argv.slice(2);
const context = await openBrowser({ width: 1280, height: 800, door: 'compute' });
const page = await context.newPage();
page.setDefaultTimeout(90_000);

const go = (fragment) => page.evaluate((to) => location.assign(to), `#${fragment}`);
const main = page.getByRole('main');

async function shoot(name, subject = main.locator('figure svg path')) {
  await subject.first().waitFor({ state: 'attached' });
  await page.waitForFunction(() => !document.querySelector('main').textContent.includes('Loading…'));
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(folder, `${name}.png`) });
}

try {
  await page.goto(link);
  await main.getByRole('button', { name: /^Rent for at most \d/ }).waitFor();
  await shoot('compute');
  await main.getByRole('button', { name: /^Rent for at most/ }).click();
  await main.getByLabel('Shell command').fill('python train.py');
  await page.keyboard.press('Enter');
  await shoot('lease', main.getByRole('log').getByText('simulated'));
  await go('markets');
  await shoot('markets', main.getByRole('img', { name: 'Index and forecast' }));
  await go('finance/funds');
  await shoot('fund', main.getByText('Key facts'));
  await go('finance/loans');
  await main.getByRole('row').filter({ hasText: 'active' }).getByRole('link').first().click();
  await shoot('loan', main.getByText('Covenants'));
  await go('finance/pools');
  await shoot('pool', main.getByRole('list', { name: 'Waterfall' }));
  await go('home');
  await shoot('home', main.getByText('Total by business date'));
} finally {
  await context.close();
}

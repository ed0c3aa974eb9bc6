/**
 * Visits a running demo as a newcomer does: every card of the tour, every role, and the customer's forms with their defaults.
 * It trades and rents there.
 *
 *   node e2e/tour.mjs LINK [SHOTS]     the link that the demo prints; with SHOTS, it writes the manual's pictures there
 */
import { mkdirSync } from 'node:fs';
import { openBrowser } from './browser.mjs';
import { createUser } from './forms/user.mjs';
import { recordCalls } from './tour/calls.mjs';
import { holdMarketOpen } from './tour/clock.mjs';
import { FORMS } from './tour/forms.mjs';
import { cards, roles } from './tour/screens.mjs';

const [link, shots] = process.argv.slice(2);
if (!link?.includes('/#key=')) {
  console.error('usage: node e2e/tour.mjs LINK [SHOTS]');
  process.exit(2);
}
if (shots) mkdirSync(shots, { recursive: true });

const [url, key] = link.split('/#key=');
const context = await openBrowser({ door: '' });
const page = await context.newPage();
const user = createUser(page, url, {});
await recordCalls(page);
const releaseClock = await holdMarketOpen(url, key);
try {
  await page.goto(link);
  await page.waitForURL(/#tour$/);
  await page.getByTestId('role').waitFor();
  for (const story of [...FORMS, cards, roles]) {
    await story(user, shots);
    console.log(`played ${story.name}`);
  }
} catch (error) {
  user.faults.push(`at ${page.url()}: ${error.stack}\n${await page.locator('body').innerText()}`);
} finally {
  await context.close();
  await releaseClock();
}
user.faults.forEach((fault) => console.error(`FAIL  ${fault}`));
process.exit(user.faults.length === 0 ? 0 : 1);

/**
 * Opens a trader's own maker from an exchange's page and sets its lots to 7. Fails if the token is sent to the exchange.
 *
 *   node own-maker.mjs URL TOKEN
 */
import { openBrowser } from './browser.mjs';

const [url, token] = process.argv.slice(2);
const context = await openBrowser({ door: 'operate' });
try {
  const page = await context.newPage();
  const toExchange = [];
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => toExchange.push(payload)));
  page.on('request', (request) => {
    if (new URL(request.url()).origin === url)
      toExchange.push(JSON.stringify([request.url(), request.headers(), request.postData()]));
  });
  const enter = async (label, text) => {
    await page.getByLabel(label, { exact: true }).fill(text);
    await page.keyboard.press('Enter');
  };
  await page.goto(url);
  await page.getByTestId('door-trade').click();
  await page.getByTestId('page-maker').click();
  await enter('Token', 'not-the-token');
  await page.getByText('The maker does not know this token.').waitFor();
  await enter('Token', token);
  await enter('Quote size, lots', 'many');
  await page.getByRole('alert').getByText('lots must be').waitFor();
  await enter('Quote size, lots', '7');
  await page.getByText('set lots = 7').waitFor();
  if (toExchange.some((sent) => sent.includes(token))) throw new Error('the exchange was sent the token');
} finally {
  await context.close();
}

import { join } from 'node:path';
import { lookAtEachWidth } from '../look.mjs';
import { TIMEOUT_MS } from './stage.mjs';

/** Somebody at the page, who finds things by their English labels as a screen reader does. */
export function createUser(page, url, { matrix, shots }) {
  const faults = [];
  page.setDefaultTimeout(TIMEOUT_MS);
  page.on('pageerror', (error) => faults.push(error.message));
  page.on('dialog', (dialog) => faults.push(`the browser's own dialog: ${dialog.message()}`) && dialog.dismiss());

  const button = (name, within = page) => within.getByRole('button', { name, exact: true }).first();
  const speak = (language) => page.getByTestId('language').selectOption(language, { force: true });

  /** Sets fields by their labels. A boolean ticks a box, and a pattern chooses the first option that matches. */
  const fill = async (within, values) => {
    for (const [label, value] of Object.entries(values)) {
      const field = within.getByLabel(label, { exact: true }).and(within.locator('input, select'));
      if (typeof value === 'boolean') await field.setChecked(value);
      else if (value instanceof RegExp)
        await field.selectOption(await field.locator('option', { hasText: value }).first().getAttribute('value'));
      else await field.fill(String(value));
    }
  };

  const user = {
    page,
    faults,
    button,
    fill,
    panel: (name) => page.getByRole('region', { name, exact: true }),
    row: (text, within = page) => within.getByRole('row').filter({ hasText: text }).first(),
    see: (text, within = page.getByRole('main')) => within.getByText(text).first().waitFor(),
    go: (fragment) => page.goto(`${url}/#${fragment}`),

    /** Loads a page afresh with this API key, or as a stranger. */
    async arrive(key, fragment) {
      await page.goto(`${url}/favicon.svg`);
      const stored = key && JSON.stringify({ clientId: key.client_id, secret: key.client_secret });
      await page.evaluate((text) => (text ? sessionStorage.setItem('calx.key', text) : sessionStorage.clear()), stored);
      await user.go(fragment);
      await page.getByTestId(key ? 'account' : 'log-in').waitFor();
    },

    /** Fills in the form that has this button, and sends it. */
    async send(name, values = {}) {
      const form = page.getByRole('form', { name });
      await fill(form, values);
      await form.locator('[type=submit]').click();
    },

    /** Opens a dialog by keyboard, sends its form and confirms a review. The dialog closes only if the venue accepts. */
    async ask(name, values = {}, { within = page, reviewed = false, screen } = {}) {
      await button(name, within).and(page.locator(':enabled')).press('Enter');
      const dialog = page.getByRole('dialog');
      await fill(dialog, values);
      if (screen) await user.look(screen);
      await dialog.locator('[type=submit]').press('Enter');
      if (reviewed) await button('Confirm', dialog).click();
      const outcome = await page.waitForFunction(() =>
        document.querySelector('[role=dialog]')
          ? document.querySelector('[role=dialog] [role=alert]')?.textContent
          : true,
      );
      if ((await outcome.jsonValue()) !== true) throw new Error(`${name}: ${await outcome.jsonValue()}`);
    },

    /** Clicks, and returns the name of the file that the browser is handed. */
    async download(locator) {
      const [file] = await Promise.all([page.waitForEvent('download'), locator.click()]);
      return file.suggestedFilename();
    },

    /** Checks the open screen, once it has loaded. */
    async look(screen) {
      if (!matrix && !shots) return;
      await page.waitForFunction(
        () => document.querySelector('main:not([aria-busy])')?.textContent.includes('Loading…') === false,
      );
      faults.push(...(await page.locator('main [role=alert]').allInnerTexts()).map((text) => `${screen}: ${text}`));
      if (shots) await page.screenshot({ path: join(shots, `${screen}.png`), fullPage: true });
      for (const language of matrix ? ['zh', 'en'] : []) {
        await speak(language);
        faults.push(...(await lookAtEachWidth(page, screen)));
      }
    },
  };
  return user;
}

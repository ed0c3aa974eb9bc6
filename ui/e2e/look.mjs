import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';

const WINDOWS = [
  { width: 390, height: 844 },
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
];
/** Above this the main navigation has wrapped. */
const MAX_NAVIGATION_PX = 40;
/** A theme changes only colours, so the second one needs no other rules. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

/** What axe finds, by all rules or those named, and whether the page is wider than its window or its navigation has wrapped. */
export async function faultsOf(page, runOnly) {
  await page.waitForFunction(() => document.getAnimations().length === 0);
  const options = { resultTypes: ['violations'], ...(runOnly && { runOnly }) };
  // Injecting axe takes longer than running it, so that is done once for each load of the page.
  const { violations } = (await page.evaluate(() => 'axe' in window))
    ? await page.evaluate((given) => window.axe.run(given).then(({ violations }) => ({ violations })), options)
    : await new AxeBuilder({ page }).setLegacyMode().options(options).analyze();
  const [overflowPx, navigationPx] = await page.evaluate(() => [
    document.documentElement.scrollWidth - innerWidth,
    document.querySelector('header nav')?.offsetHeight ?? 0,
  ]);
  return [
    ...violations.map(
      ({ id, impact, nodes: [node] }) => `${id} (${impact}) ${node.html} ${node.any[0]?.message ?? ''}`,
    ),
    ...(overflowPx > 0 ? ['too wide'] : []),
    ...(navigationPx > MAX_NAVIGATION_PX ? ['the navigation wraps'] : []),
  ];
}

/** The pages of a broker and of a maker have rows of radio buttons where the venue's has a button and a list. */
const switchTheme = (page) =>
  page.evaluate(() => document.querySelector('[data-testid=theme], header:has(h1) [type=radio]:not(:checked)').click());

/** Sets the language of any of the pages, also behind a dialog. */
export async function speak(page, language) {
  const list = page.getByTestId('language');
  if (await list.count()) await list.selectOption(language, { force: true });
  else await page.getByRole('radio', { name: { en: 'EN', zh: '中文' }[language], exact: true }).dispatchEvent('click');
}

/** Checks the open screen in both themes at each width, also behind a dialog. With a folder it takes the pictures whose names match. */
export async function lookAtEachWidth(page, screen, folder, pictured = /./) {
  const faults = [];
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    for (const runOnly of [undefined, COLOUR_RULES]) {
      if (runOnly) await switchTheme(page);
      const style = await page.evaluate(() => {
        scrollTo(0, 0);
        const { lang, dataset } = document.documentElement;
        return `${lang.slice(0, 2)}-${dataset.theme}`;
      });
      const name = `${screen}-${size.width}-${style}`;
      faults.push(...(await faultsOf(page, runOnly)).map((fault) => `${name}: ${fault}`));
      if (folder && pictured.test(name)) await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
    }
  }
  return faults;
}

import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';

const WINDOWS = [
  { width: 390, height: 844 },
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
];
/** Above this the main navigation has wrapped. */
const MAX_NAVIGATION_PX = 40;

/** What axe finds, and whether the page is wider than its window or its navigation has wrapped. */
export async function faultsOf(page) {
  await page.waitForFunction(() => document.getAnimations().length === 0);
  // Injecting axe takes longer than running it, so that is done once for each load of the page.
  const { violations } = (await page.evaluate(() => 'axe' in window))
    ? await page.evaluate(() =>
        window.axe.run({ resultTypes: ['violations'] }).then(({ violations }) => ({ violations })),
      )
    : await new AxeBuilder({ page })
        .setLegacyMode()
        .options({ resultTypes: ['violations'] })
        .analyze();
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

/** Checks the open screen in both themes at each width, also behind a dialog. With a folder it takes pictures. */
export async function lookAtEachWidth(page, screen, folder) {
  const faults = [];
  for (const size of WINDOWS.flatMap((one) => [one, one])) {
    await page.setViewportSize(size);
    await page.getByTestId('theme').dispatchEvent('click');
    const style = await page.locator('html').evaluate(({ lang, dataset }) => `${lang.slice(0, 2)}-${dataset.theme}`);
    const name = `${screen}-${size.width}-${style}`;
    await page.evaluate(() => scrollTo(0, 0));
    faults.push(...(await faultsOf(page)).map((fault) => `${name}: ${fault}`));
    if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
  }
  return faults;
}

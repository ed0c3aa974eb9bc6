/**
 * Measures the trading view of the built page in headless Chromium: how long its frames take under a stream of changes, what an
 * update costs the processor, and whether its memory grows. Prints one JSON line.
 *
 *   node bench/main.mjs [--minutes N] [--rows N] [--quotes N]
 */
import { cpus, loadavg } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { openBrowser } from '../e2e/browser.mjs';
import { recordFrames } from './frames.mjs';
import { serveStream } from './stream.mjs';

const WARM_UP_MS = 5_000;
const MEMORY_SAMPLES = 6;
const MIB = 1024 * 1024;
/** Without the tape the book has room for 40 rows. */
const LAYOUT = [
  { width: 260, places: [{ panel: 'list', share: 1 }] },
  { width: 900, places: [{ panel: 'chart', share: 1 }] },
  { width: 272, places: [{ panel: 'book', share: 1 }] },
  { width: 288, places: [{ panel: 'ticket', share: null }] },
];

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '1' },
    rows: { type: 'string', default: '500' },
    quotes: { type: 'string', default: '50' },
  },
});
const [minutes, rows, quotes] = [values.minutes, values.rows, values.quotes].map(Number);
if (!(minutes > 0 && rows > 0 && quotes >= 0)) {
  console.error('usage: node bench/main.mjs [--minutes N] [--rows N] [--quotes N]');
  process.exit(2);
}

const load = loadavg()[0];
const stream = await serveStream({ dist: fileURLToPath(new URL('../dist', import.meta.url)), rows, quotes });
const context = await openBrowser({ width: 1920, height: 1080 });
try {
  await context.addInitScript((layout) => localStorage.setItem('calx.layout', layout), JSON.stringify(LAYOUT));
  const page = await context.newPage();
  const devTools = await context.newCDPSession(page);
  // Processor time, not the clock's: what other programs take of the machine does not count.
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(stream.url);
  await page.locator('[data-testid=book][data-status=live] button').first().waitFor();
  await page.locator('[data-panel=chart]').getByText('Options', { exact: true }).click();
  await page.locator('[data-testid=chain] tbody tr').first().waitFor();
  await page.evaluate(recordFrames);

  const pass = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
  const costs = async () => {
    const { metrics } = await devTools.send('Performance.getMetrics');
    const named = Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
    return [named.TaskDuration, named.ScriptDuration, named.LayoutDuration + named.RecalcStyleDuration];
  };
  /** What is left after a collection; frames are not counted meanwhile. */
  const memory = async () => {
    await page.evaluate(() => window.measured.pause());
    await devTools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devTools.send('Runtime.getHeapUsage');
    await page.evaluate(() => window.measured.goOn());
    return Math.round((usedSize / MIB) * 10) / 10;
  };

  await pass(WARM_UP_MS);
  const memoryMiB = [await memory()];
  const [before, sentBefore] = [await costs(), stream.sent()];
  await page.evaluate(() => window.measured.begin());
  for (let sample = 1; sample < MEMORY_SAMPLES; sample++) {
    await pass((minutes * 60_000) / (MEMORY_SAMPLES - 1));
    memoryMiB.push(await memory());
  }
  const frames = await page.evaluate(() => window.measured.summary());
  const updates = stream.sent() - sentBefore;
  const spent = (await costs()).map((seconds, at) => Math.round(((seconds - before[at]) * 100_000) / updates) / 100);
  const [bookRows, optionRows] = await Promise.all(
    ['[data-testid=book] [data-ticks]', '[data-testid=chain] tbody tr[data-strike]'].map((rowsOf) =>
      page.locator(rowsOf).count(),
    ),
  );
  console.log(
    JSON.stringify({
      bench: 'ui',
      case: `${bookRows} book rows, ${rows} option rows`,
      unit: 'share of frames under 16 ms',
      ours: frames.under16Ms,
      peer: 'none',
      frames: frames.count,
      longestMs: frames.longestMs,
      p95Ms: frames.p95Ms,
      processorMsAnUpdate: spent[0],
      scriptMsAnUpdate: spent[1],
      layoutMsAnUpdate: spent[2],
      updates,
      memoryMiB,
      conditions: {
        chromium: context.browser()?.version(),
        cpu: cpus()[0]?.model,
        cores: cpus().length,
        loadAverage: Math.round(load * 100) / 100,
        minutes,
        quotesAnUpdate: quotes,
        optionRowsInThePage: optionRows,
      },
    }),
  );
} finally {
  await context.close();
  await stream.close();
}
process.exit(0);

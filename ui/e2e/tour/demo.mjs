import assert from 'node:assert/strict';
import { callAs, eventually } from '../forms/stage.mjs';

const DEFAULT_DAY_MS = 60_000;

/**
 * Steers a demo from outside the browser.
 *
 * @param {string} url the demo's address
 * @param {string} key a trader's key as ID:SECRET
 */
export function connectDemo(url, key) {
  const [client_id, client_secret] = key.split(':');
  const call = (method, params) => callAs(url, { client_id, client_secret }, method, params);
  const setClock = (params) => call('private/calx.set_demo_clock', params);
  const assertOpen = async () => {
    const { phases } = await call('public/calx.get_venue');
    assert.equal(phases.COMPUTE.toUpperCase(), 'OPEN');
  };
  return {
    /** Waits for the funds' first units. They come with a settlement, as the risk report does. */
    untilSettled: () => eventually(async () => assert.ok((await call('public/finance.get_funds'))[0].units > 0)),

    /** Plays a scene of the tour to its end. */
    async play(scene) {
      await eventually(() => call('private/calx.start_demo_scene', { scene }));
      await eventually(async () => {
        const { scenes } = await call('public/calx.get_demo_tour');
        assert.notEqual(scenes.find((run) => run.scene === scene).state, 'running');
      });
    },

    /** Pauses the clock while the market is open. Trading goes on, and no result depends on the browser's speed. */
    holdMarketOpen: () =>
      eventually(async () => {
        await setClock({ paused: false });
        await eventually(assertOpen);
        await setClock({ paused: true });
        await assertOpen();
      }),

    /** Resumes at the default pace, which renting has slowed. */
    async releaseClock() {
      await setClock({ day_ms: DEFAULT_DAY_MS });
      await setClock({ paused: false });
    },
  };
}

import assert from 'node:assert/strict';
import { callAs, eventually } from '../forms/stage.mjs';

/**
 * Pauses a demo's clock while its markets are open. Trading goes on, and no result depends on how long the browser takes.
 *
 * @param {string} url the demo's address
 * @param {string} key a trader's key as ID:SECRET
 * @returns {Promise<() => Promise<void>>} what restores the clock
 */
export async function holdMarketOpen(url, key) {
  const [client_id, client_secret] = key.split(':');
  const call = (method, params) => callAs(url, { client_id, client_secret }, method, params);
  const setClock = (params) => call('private/calx.set_demo_clock', params);
  const assertOpen = async () => {
    const { phases } = await call('public/calx.get_venue');
    assert.equal(phases.COMPUTE.toUpperCase(), 'OPEN');
  };
  const { demo_clock: before } = await call('public/calx.get_venue');
  await eventually(async () => {
    await setClock({ paused: false });
    await eventually(assertOpen);
    await setClock({ paused: true });
    await assertOpen();
  });
  return async () => {
    // Renting slows the demo down.
    await setClock({ day_ms: before.day_ms });
    await setClock({ paused: before.paused });
  };
}

import assert from 'node:assert/strict';

/** Records the calls of each load of the page, and whether they were answered or rejected. */
export const recordCalls = (page) =>
  page.addInitScript(() => {
    const send = WebSocket.prototype.send;
    window.calls = [];
    function onAnswer({ data }) {
      const { id, error } = JSON.parse(data);
      const call = id !== undefined && window.calls.findLast((each) => each.id === id);
      if (call) Object.assign(call, { isAnswered: true, error });
    }
    WebSocket.prototype.send = function (text) {
      const { id, method } = JSON.parse(text);
      window.calls.push({ id, method, socket: this });
      this.addEventListener('message', onAnswer);
      send.call(this, text);
    };
  });

/** Waits for the answers to the calls so far. Later ones do not count, since a screen that polls is never idle. */
export async function untilAnswered(page) {
  const count = await page.evaluate(() => window.calls.length);
  await page.waitForFunction(
    (end) =>
      window.calls.slice(0, end).every(({ isAnswered, socket }) => isAnswered || socket.readyState !== WebSocket.OPEN),
    count,
  );
}

/** Runs an action, and asserts that the page called a method in it and that the venue rejected none of those calls. */
export async function assertAccepted(page, method, action) {
  const start = await page.evaluate(() => window.calls.length);
  await action();
  await untilAnswered(page);
  const calls = await page.evaluate((from) => window.calls.slice(from).map((call) => [call.method, call.error]), start);
  const errors = calls.filter(([name]) => name === method).map(([, error]) => error);
  assert.notEqual(errors.length, 0, `the page did not call ${method}`);
  assert.deepEqual(errors.filter(Boolean), []);
}

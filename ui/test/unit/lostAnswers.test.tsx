import { readdirSync, readFileSync } from 'node:fs';
import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Form } from '../../src/kit';
import { lostAnswers } from '../../src/services/rpc/lostAnswers';
import { methodKind } from '../../src/services/rpc/methodKind';
import { RpcClient } from '../../src/services/rpc/RpcClient';
import { UnknownResult } from '../../src/services/rpc/RpcError';
import { FakeSocket } from './FakeSocket';

const TIMED_OUT = { error: { code: 13_888, message: 'timed_out' } };
const EXPIRED = { error: { ...TIMED_OUT.error, data: { reason: 'DEADLINE_PASSED' } } };
const NOT_FOUND = { error: { code: 10_004, message: 'order_not_found' } };
const RESOLVE = 'private/calx.resolve_order';
const WITHDRAW = 'private/withdraw';

let rpc: RpcClient;
/** What the venue answers at once, by method. It is silent on the others. */
let replies: Record<string, object>;

class AnsweringSocket extends FakeSocket {
  override send(text: string): void {
    super.send(text);
    const { id, method } = this.sent.at(-1)!;
    if (replies[method]) this.say({ id, ...replies[method] });
  }
}

const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));
const sent = (method: string) =>
  FakeSocket.made.flatMap((socket) => socket.requests(method)).map(({ params }) => params);
const outcomeOf = (method: string, params = {}) => rpc.call(method, params).catch((error: unknown) => error);

async function connect(client_id = 'ada') {
  while (FakeSocket.last.readyState !== FakeSocket.CONNECTING) await pass(100);
  FakeSocket.last.open();
  await rpc.call('public/auth', { client_id });
}

async function outage(ms: number, clientId?: string) {
  FakeSocket.last.break();
  await pass(ms);
  await connect(clientId);
  await pass(70_000);
}

beforeEach(async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', AnsweringSocket);
  FakeSocket.made = [];
  replies = { 'public/get_time': { result: 0 }, 'public/auth': { result: {} } };
  rpc = new RpcClient('ws://exchange');
  rpc.start();
  await connect();
});

afterEach(() => {
  rpc.stop();
  lostAnswers.setState(lostAnswers.getInitialState());
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('repeats a slow query without a word', async () => {
  replies['private/home.get_summary'] = TIMED_OUT;
  const outcome = outcomeOf('private/home.get_summary');
  replies['private/home.get_summary'] = { result: 7 };
  await pass(1_000);
  expect(await outcome).toBe(7);
  expect(lostAnswers.getState().results).toEqual([]);
});

it('looks an order up after a long outage, and does not send it again', async () => {
  const outcome = outcomeOf('private/buy');
  replies[RESOLVE] = { result: { filled_amount: 7 } };
  await outage(600_000);
  expect(await outcome).toMatchObject({ order: { filled_amount: 7 } });
  expect(sent('private/buy')).toMatchObject(sent(RESOLVE));
});

it('sends no order that could trade with the account itself, whichever screen has written it', async () => {
  replies['private/buy'] = replies['private/sell'] = { result: {} };
  await Promise.all([outcomeOf('private/buy'), outcomeOf('private/sell', { self_match: 'trade' })]);
  expect([...sent('private/buy'), ...sent('private/sell')]).toMatchObject([
    { self_match: 'cancel_resting' },
    { self_match: 'cancel_resting' },
  ]);
});

it('does not report an order as missing while it can still arrive', async () => {
  Object.assign(replies, { 'private/buy': TIMED_OUT, [RESOLVE]: NOT_FOUND });
  const outcome = outcomeOf('private/buy');
  replies['private/buy'] = EXPIRED;
  await pass(9_000);
  replies[RESOLVE] = { result: { filled_amount: 7 } };
  await pass(2_000);
  expect(await outcome).toMatchObject({ order: { filled_amount: 7 } });
});

it.each([
  ['notExecuted', EXPIRED],
  ['executed', { result: {} }],
  ['unknown', NOT_FOUND],
])('an order that the gateway does not know is %s, by the answer to an expired copy', async (result, reply) => {
  void outcomeOf('private/sell');
  Object.assign(replies, { 'private/sell': reply, [RESOLVE]: NOT_FOUND });
  await outage(1_000);
  const [first, ...copies] = sent('private/sell');
  expect(copies).toEqual([{ ...first, valid_until: 1 }]);
  expect(lostAnswers.getState()).toEqual({ resolving: 0, results: [result] });
});

it('a form says unknown, and then finishes by itself under the same request id', async () => {
  render(<Form submit="Withdraw" done="Sent" onSubmit={() => rpc.call(WITHDRAW, { request_id: 'a' })} />);
  fireEvent.submit(screen.getByRole('form'));
  FakeSocket.last.break();
  await pass(1_000);
  screen.getByText(/Result unknown/);
  expect(screen.getByRole<HTMLButtonElement>('button').disabled).toBe(true);

  replies[WITHDRAW] = { result: {} };
  await connect();
  await pass(2_000);
  screen.getByText('Sent');
  expect(sent(WITHDRAW)).toEqual([{ request_id: 'a' }, { request_id: 'a' }]);
});

it.each([
  ['without an id', {}, 1_000, 'ada'],
  ['after minutes', { request_id: 'a' }, 180_000, 'ada'],
  ['under another key', { request_id: 'a' }, 1_000, 'bob'],
])('does not repeat a command %s', async (_, params, outageMs, clientId) => {
  const outcome = outcomeOf(WITHDRAW, params);
  await outage(outageMs, clientId);
  expect(await outcome).toBeInstanceOf(UnknownResult);
  expect(sent(WITHDRAW)).toHaveLength(1);
});

it('sets an allowance again, so that the deal behind it is sent', async () => {
  const [method, params] = ['private/calx.set_allowance', { agent_id: 14, currency: 'USD', amount: 100 }];
  const outcome = outcomeOf(method, params);
  replies[method] = { result: 'ok' };
  await outage(1_000);
  expect(await outcome).toBe('ok');
  expect(sent(method)).toEqual([params, params]);
});

it('a rejected repeat leaves the result unknown', async () => {
  const outcome = outcomeOf(WITHDRAW, { request_id: 'a' });
  replies[WITHDRAW] = { error: { code: 13_021, message: 'forbidden' } };
  await outage(1_000);
  expect(await outcome).toBeInstanceOf(UnknownResult);
});

it('a command that was never sent has plainly failed', async () => {
  FakeSocket.last.break();
  expect(await outcomeOf(WITHDRAW)).not.toBeInstanceOf(UnknownResult);
});

it('no screen polls what the client takes for a command', { timeout: 120_000 }, () => {
  const polled = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .flatMap((name) => [...readFileSync(`src/${name}`, 'utf8').matchAll(/usePolled[^('\n]*\(\s*'([^']+)'/g)])
    .map(([, method]) => method!);
  expect(polled).toContain('public/ticker');
  expect(polled.filter((method) => methodKind(method) === 'command')).toEqual([]);
});

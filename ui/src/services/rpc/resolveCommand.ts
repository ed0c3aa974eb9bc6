import { isTransient } from 'calx-exchange';
import type { Wire } from '../wire';
import { methodKind } from './methodKind';
import { asRpcError, type RpcError } from './RpcError';

/** The connection, as the sender of one command sees it. */
export interface Sender {
  send: (method: string, params: Wire) => Promise<unknown>;
  isLive: () => boolean;
  /** Whether the connection is signed in with the key that sent the command. */
  hasSameKey: () => boolean;
}

export type Resolution =
  { result: 'executed'; answer: unknown } | { result: 'notExecuted'; rejection: RpcError } | { result: 'unknown' };

const UNKNOWN: Resolution = { result: 'unknown' };
const PAUSE_MS = 1_000;
/** Only rounds on a live connection count, so an outage of any length is waited out. */
const MAX_ROUNDS = 60;
/** An order can still be executed this long after the gateway has read it. */
const COMMAND_LIFETIME_MS = 10_000;
/** Later, the user may have done the same elsewhere, or no longer want it. */
const MAX_RESEND_AGE_MS = 120_000;
const PAST_DEADLINE_MS = 1;
const ORDER_NOT_FOUND = 10_004;
const HISTORY_UNAVAILABLE = 29_001;
/** The exchange still recognises the copy of an order that is this old. */
const MAX_COPY_AGE_MS = 600_000;
/** Signed bytes hold a sequence number, which is executed once. An allowance is a total, and a deal waits for it. */
const REPEATABLE_WITHOUT_ID = ['public/calx.operate', 'private/calx.set_allowance'];

export const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Finds out what became of an unanswered command, where its id allows that without executing it twice. */
export async function resolveCommand(
  sender: Sender,
  method: string,
  params: Wire,
  sentMs: number,
): Promise<Resolution> {
  if (methodKind(method) === 'order') return findOrder(sender, method, params, sentMs);
  if (params.request_id === undefined && !REPEATABLE_WITHOUT_ID.includes(method)) return UNKNOWN;
  return poll(sender, async () =>
    Date.now() - sentMs > MAX_RESEND_AGE_MS
      ? UNKNOWN
      : { result: 'executed', answer: await sender.send(method, params) },
  );
}

/** An order is never entered late, because the market has moved on. */
function findOrder(sender: Sender, method: string, params: Wire, sentMs: number): Promise<Resolution> {
  let missingSinceMs: number | undefined;
  return poll(sender, async () => {
    try {
      const order = await sender.send('private/calx.resolve_order', { client_order_id: params.client_order_id });
      return { result: 'executed', answer: { order, trades: [] } };
    } catch (thrown) {
      const { code } = asRpcError(thrown);
      const canAskExchange = code === HISTORY_UNAVAILABLE && Date.now() - sentMs < MAX_COPY_AGE_MS;
      if (code !== ORDER_NOT_FOUND && !canAskExchange) throw thrown;
    }
    missingSinceMs ??= Date.now();
    return Date.now() - missingSinceMs < COMMAND_LIFETIME_MS ? null : sendExpiredCopy(sender, method, params);
  });
}

/** A restarted gateway may have forgotten a filled order. The exchange recognises its copy, and otherwise rejects it as late. */
async function sendExpiredCopy(sender: Sender, method: string, params: Wire): Promise<Resolution> {
  try {
    return { result: 'executed', answer: await sender.send(method, { ...params, valid_until: PAST_DEADLINE_MS }) };
  } catch (thrown) {
    const rejection = asRpcError(thrown);
    if (!rejection.isExpired) throw thrown;
    return { result: 'notExecuted', rejection };
  }
}

/** Repeats an attempt while it returns null or cannot reach the venue. */
async function poll(sender: Sender, attempt: () => Promise<Resolution | null>): Promise<Resolution> {
  let rounds = 0;
  while (rounds < MAX_ROUNDS) {
    await pause(PAUSE_MS);
    if (!sender.isLive()) continue;
    rounds++;
    if (!sender.hasSameKey()) continue;
    try {
      const resolution = await attempt();
      if (resolution) return resolution;
    } catch (thrown) {
      // A rejected repeat says nothing about the first attempt.
      if (!isTransient(asRpcError(thrown))) break;
    }
  }
  return UNKNOWN;
}

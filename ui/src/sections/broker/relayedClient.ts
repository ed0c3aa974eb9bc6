import { resultOf, Unanswered, type BrokerClient } from '../../broker/api';
import type { Exchange } from '../../services/exchange';
import { UnknownResult } from '../../services/rpc/RpcError';

/** The desk shares the visitor's rate limit at the gateway with the rest of the page. */
const POLL_MS = 1_000;
const UNAVAILABLE = 503;

/** Connects to the demo's broker through the gateway. Until the broker runs, calls fail with `startingText`. */
export const relayedClient = (api: Pick<Exchange['api'], 'call'>, startingText: string): BrokerClient => ({
  pollMs: POLL_MS,
  async call(method, path, body) {
    const answer = await api
      .call<{ status: number; body: object }>('private/calx.call_demo_broker', {
        method,
        path,
        body,
      })
      .catch((problem: unknown) => {
        throw problem instanceof UnknownResult ? new Unanswered(problem.message) : problem;
      });
    if (answer.status === UNAVAILABLE && !('error' in answer.body)) throw new Error(startingText);
    return resultOf(answer.status, answer.body);
  },
});

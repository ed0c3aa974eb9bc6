import { isTransient } from 'calx-exchange';
import { asRpcError } from './RpcError';

type Call = <T>(method: string, params?: object) => Promise<T>;

/** A client order id of twelve random hexadecimal digits. The exchange accepts each id once. */
export const newOrderId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(6))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Gives a repeated request the `request_id` of its unanswered attempt, so that a second click after a timeout acts once.
 * Requests are the same if their method and their other parameters are.
 */
export function withStableRequestIds(call: Call): Call {
  const unanswered = new Map<string, unknown>();
  return async <T>(method: string, params?: object) => {
    if (!params || !('request_id' in params)) return call<T>(method, params);
    const { request_id: newId, ...terms } = params;
    const key = JSON.stringify([method, terms]);
    const request_id = unanswered.get(key) ?? newId;
    unanswered.set(key, request_id);
    try {
      const answer = await call<T>(method, { ...terms, request_id });
      unanswered.delete(key);
      return answer;
    } catch (failure) {
      if (!isTransient(asRpcError(failure))) unanswered.delete(key);
      throw failure;
    }
  };
}

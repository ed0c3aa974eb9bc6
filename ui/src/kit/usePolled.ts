import { useEffect, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { useServerText } from '../format/useServerText';
import { useExchange } from '../services/context';
import { asRpcError, NOT_CONNECTED } from '../services/rpc/RpcError';
import { useKitTexts } from './texts';

const DEFAULT_PAUSE_MS = 2_000;
/** As a pause: asks again only after a failure, or after an action of the user. */
export const ONCE = 0;

/** Neither part is set until the first answer. */
export interface Answer<T> {
  value?: T;
  error?: string;
}

const actions = createStore(() => 0);

/** Makes every query on the screen ask again now. */
export const refreshAll = (): void => actions.setState((count) => count + 1);

/**
 * The latest answer to a query, which is asked again after each pause; null parameters ask nothing. A failure clears the
 * value, unless the venue was merely busy or out of reach: an open form must outlast that to show its result.
 */
export function usePolled<T>(method: string, params: object | null = {}, pauseMs = DEFAULT_PAUSE_MS): Answer<T> {
  const { api, session } = useExchange();
  const say = useServerText();
  const { slow } = useKitTexts();
  const actionCount = useStore(actions);
  const query = JSON.stringify(params);
  const key = method + query;
  const [answer, setAnswer] = useState<Answer<T> & { key: string; isSlow?: boolean }>();
  useEffect(() => {
    const sent = JSON.parse(query) as object | null;
    if (!sent) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isCurrent = true;
    const ask = async () => {
      let waitMs = pauseMs;
      try {
        const value = await api.call<T>(method, sent);
        if (isCurrent) setAnswer({ key, value });
      } catch (thrown) {
        const { code, detail, message, isBusy } = asRpcError(thrown);
        // The header already says that the page is reconnecting.
        const isReconnecting = code === NOT_CONNECTED || session.store.getState().status === 'signingIn';
        const failed = (old: typeof answer) =>
          isBusy || isReconnecting
            ? { key, value: old?.key === key ? old.value : undefined, isSlow: isBusy }
            : { key, error: detail || message };
        if (isCurrent) setAnswer(failed);
        waitMs = DEFAULT_PAUSE_MS;
      }
      if (isCurrent && waitMs !== ONCE) timer = setTimeout(() => void ask(), waitMs);
    };
    void ask();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [api, session, method, query, key, pauseMs, actionCount]);
  if (answer?.key !== key) return {};
  if (answer.isSlow) return { value: answer.value, error: slow };
  return answer.error ? { value: answer.value, error: say(answer.error) } : answer;
}

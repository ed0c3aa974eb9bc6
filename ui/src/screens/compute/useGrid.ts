import { useCallback, useEffect, useState } from 'react';
import { useFormat } from '../../format/useFormat';
import { useTranslated } from '../../sections/section';
import { useExchange } from '../../services/context';
import { asRpcError } from '../../services/rpc/RpcError';
import { TEXTS } from './texts';
import type { Info, Provided } from './types';

const POLL_MS = 2_000;

const reasonOf = (failure: unknown) => asRpcError(failure).detail || asRpcError(failure).message;

/** The latest answer to a query, which is asked again every two seconds; null parameters ask nothing. A failure clears the answer. */
export function usePolled<T>(method: string, params: object | null = {}): { value?: T; error?: string } {
  const { api } = useExchange();
  const key = JSON.stringify(params);
  const [answer, setAnswer] = useState<{ key: string; value?: T; error?: string }>();
  useEffect(() => {
    const sent = JSON.parse(key) as Record<string, unknown> | null;
    if (!sent) return;
    let current = true;
    const ask = () =>
      void api.call<T>(method, sent).then(
        (value) => current && setAnswer({ key, value }),
        (failure) => current && setAnswer({ key, error: reasonOf(failure) }),
      );
    ask();
    const timer = setInterval(ask, POLL_MS);
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [api, method, key]);
  return answer?.key === key ? answer : {};
}

/** Runs one action at a time, and keeps the reason of its failure. */
export function useAction() {
  const { api } = useExchange();
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  const run = useCallback((action: () => Promise<unknown>) => {
    setBusy(true);
    setError('');
    void action()
      .catch((failure) => setError(reasonOf(failure)))
      .finally(() => setBusy(false));
  }, []);
  /** Lets the service hold this much, unless it already may. */
  const allow = async (amount: number) => {
    const { agent_id, currency } = await api.call<Info>('public/grid.get_info', {});
    const holds = await api.call<(Info & { allowance: number })[]>('private/calx.get_holds', {});
    if (!holds.some((hold) => hold.agent_id === agent_id && hold.currency === currency && hold.allowance >= amount)) {
      await api.call('private/calx.set_allowance', { agent_id, currency, amount });
    }
  };
  return { api, run, allow, busy, error };
}

export const requestId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** The section's texts and formats. */
export function useWords() {
  const t = useTranslated(TEXTS);
  const format = useFormat();
  return {
    t,
    format,
    /** Up to four decimals, since a core-hour costs cents. */
    money: (value?: number) =>
      format.decimal(value ?? null, value === undefined || Number(value.toFixed(2)) === value ? 2 : 4),
    whole: (value?: number) => format.lots(value ?? null),
    time: (seconds: number) => `${format.day(seconds * 1000)} ${format.minute(seconds * 1000)}`,
    provider: ({ provider, simulated }: Provided) => (simulated ? `${provider} (${t.simulated})` : provider),
  };
}

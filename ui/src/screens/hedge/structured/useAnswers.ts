import { useEffect, useState } from 'react';
import { useExchange } from '../../../services/context';
import type { Wire } from '../../../services/wire';

const POLL_MS = 5_000;

/** A method's latest answers by instrument. An instrument whose call fails has none. */
export function useAnswers(method: string, names: string[]): Record<string, Wire | undefined> {
  const { api } = useExchange();
  const key = [...new Set(names)].sort().join(' ');
  const [answers, setAnswers] = useState<Record<string, Wire | undefined>>({});
  useEffect(() => {
    let current = true;
    const one = async (name: string) =>
      [name, await api.call<Wire>(method, { instrument_name: name }).catch(() => undefined)] as const;
    const ask = () =>
      void Promise.all(key.split(' ').filter(Boolean).map(one)).then(
        (all) => current && setAnswers(Object.fromEntries(all)),
      );
    ask();
    const timer = setInterval(ask, POLL_MS);
    return () => {
      current = false;
      clearInterval(timer);
    };
  }, [api, method, key]);
  return answers;
}

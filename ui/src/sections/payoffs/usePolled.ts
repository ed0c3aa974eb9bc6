import { useEffect, useState } from 'react';
import { useExchange } from '../../services/context';

/** A method's latest answer, asked again at an interval. It is null until the first answer, and keeps the last one after a failure. */
export function usePolled<T>(method: string | null, instrument: string | null, intervalMs: number): T | null {
  const { api } = useExchange();
  const [answer, setAnswer] = useState<T | null>(null);
  useEffect(() => {
    if (method === null) return;
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = (): void =>
      void api
        .call<T>(method, instrument === null ? {} : { instrument_name: instrument })
        .then(
          (result) => isCurrent && setAnswer(result),
          () => false,
        )
        .then(() => {
          if (isCurrent) timer = setTimeout(ask, intervalMs);
        });
    ask();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [api, method, instrument, intervalMs]);
  return answer;
}

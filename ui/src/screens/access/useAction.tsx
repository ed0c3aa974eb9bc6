import { useCallback, useEffect, useState } from 'react';
import { useErrorText } from '../../format/useErrorText';
import { useExchange, useLinkState } from '../../services/context';
import { RpcError, TIMED_OUT } from '../../services/rpc/RpcError';
import css from './access.module.css';
import { useTexts } from './texts';

/** Runs one action at a time. `fault` is an element that says why the last one failed. */
export function useAction(after?: () => void) {
  const errorText = useErrorText();
  const texts = useTexts();
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Error | null>(null);

  /** Resolves to whether it succeeded. */
  const run = useCallback(
    async (action: () => Promise<unknown>): Promise<boolean> => {
      setBusy(true);
      setFailure(null);
      try {
        await action();
        after?.();
        return true;
      } catch (thrown) {
        setFailure(thrown instanceof Error ? thrown : new Error(String(thrown)));
        return false;
      } finally {
        setBusy(false);
      }
    },
    [after],
  );

  const text = (error: Error) => {
    if (!(error instanceof RpcError)) return error.message;
    if (error.code === TIMED_OUT || error.message === 'timed_out') return texts.timedOut;
    const known = errorText(error);
    return known === error.message ? error.detail || known : known;
  };
  const fault = failure && (
    <p className={css.error} role="alert">
      {text(failure)}
    </p>
  );
  return { run, busy, fault };
}

/** The rows that a method returns, with actions after which they are fetched again. */
export function useRows<Row>(method: string, params: object = {}) {
  const { api } = useExchange();
  const live = useLinkState() === 'live';
  const [rows, setRows] = useState<Row[]>([]);
  const [version, setVersion] = useState(0);
  const reload = useCallback(() => setVersion((last) => last + 1), []);
  const action = useAction(reload);
  const [error, setError] = useState('');
  const query = JSON.stringify(params);

  useEffect(() => {
    let current = live;
    const show = (answer: Row[], message: string) => {
      if (!current) return;
      setRows(answer);
      setError(message);
    };
    if (live) {
      api.call<Row[]>(method, JSON.parse(query) as object).then(
        (answer) => show(answer, ''),
        (thrown) => show([], thrown instanceof RpcError ? thrown.detail || thrown.message : String(thrown)),
      );
    }
    return () => {
      current = false;
    };
  }, [api, live, method, query, version]);

  const fault = action.fault ?? (error && <p className={css.error}>{error}</p>);
  return { rows, reload, ...action, fault };
}

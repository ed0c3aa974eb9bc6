import { useCallback, useState } from 'react';
import { useErrorText } from '../format/useErrorText';
import { useServerText } from '../format/useServerText';
import { RpcError, UnknownResult } from '../services/rpc/RpcError';
import { Failure } from './Failure';
import { Resolving } from './Resolving';
import { useKitTexts } from './texts';
import { refreshAll } from './usePolled';

/**
 * Runs a user's action, and then refreshes the screen's queries. `fault` is an element that says why the last one failed,
 * or that its result is unknown.
 *
 * @param fields a rejected parameter is called by the label of the field with its name
 */
export function useAction(fields: { name: string; label: string }[] = []) {
  const say = useServerText();
  const errorText = useErrorText();
  const texts = useKitTexts();
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Error | null>(null);

  /** Resolves to whether it succeeded. */
  const run = useCallback(async (action: () => Promise<unknown>): Promise<boolean> => {
    setBusy(true);
    setFailure(null);
    try {
      await action();
      refreshAll();
      return true;
    } catch (thrown) {
      if (thrown instanceof UnknownResult) refreshAll();
      setFailure(thrown instanceof Error ? thrown : new Error(String(thrown)));
      return false;
    } finally {
      setBusy(false);
    }
  }, []);

  const text = (error: Error) => {
    if (!(error instanceof RpcError)) return say(error.message);
    const field = error.message === 'invalid_params' && fields.find(({ name }) => name === error.parameter);
    return field && error.reason ? texts.ofField(field.label, say(error.reason)) : errorText(error);
  };
  return { run, busy, fault: busy ? <Resolving /> : failure && <Failure text={text(failure)} /> };
}

/** Names a command, so that the venue carries it out once. */
export const requestId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

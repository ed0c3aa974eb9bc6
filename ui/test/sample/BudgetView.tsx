import { useCallback, useEffect, useState } from 'react';
import { Panel } from '../../src/screens/shared/Panel';
import { useTranslated } from '../../src/sections/section';
import { useExchange } from '../../src/services/context';
import { asRpcError } from '../../src/services/rpc/RpcError';

interface Budget {
  lots_left: number;
}

const STEP_LOTS = 10;
const TEXTS = {
  en: { title: 'Lots left', add: `Add ${STEP_LOTS} lots` },
  zh: { title: '剩余手数', add: `增加 ${STEP_LOTS} 手` },
};

export function BudgetView() {
  const { api } = useExchange();
  const texts = useTranslated(TEXTS);
  const [budget, setBudget] = useState<Budget | null>(null);
  const [error, setError] = useState('');

  const addLots = useCallback(
    (lots: number) =>
      api.call<Budget>('private/sample.add_lots', { lots }).then(
        (answer) => {
          setBudget(answer);
          setError('');
        },
        (failure) => setError(asRpcError(failure).detail || asRpcError(failure).message),
      ),
    [api],
  );

  useEffect(() => {
    const unsubscribe = api.subscribe('user.sample.budget', (data) => setBudget(data as Budget));
    void addLots(0);
    return unsubscribe;
  }, [api, addLots]);

  return (
    <main>
      <Panel title={texts.title} actions={<button onClick={() => void addLots(STEP_LOTS)}>{texts.add}</button>}>
        <output>{budget?.lots_left}</output>
        {error && <p role="alert">{error}</p>}
      </Panel>
    </main>
  );
}

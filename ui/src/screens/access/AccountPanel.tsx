import { useState } from 'react';
import { useStore } from 'zustand';
import { readDecimal } from '../../format/readNumber';
import { useExchange } from '../../services/context';
import { CURRENCIES } from '../../services/operate/command';
import { Panel } from '../shared/Panel';
import css from './access.module.css';
import { Form } from './parts';
import { useTexts } from './texts';
import { useAction } from './useAction';

const MICROS = 1_000_000;
const DAY_MS = 86_400_000;

interface AccountPanelProps {
  accountId: number;
  name: string;
  depositReference?: string;
  onChange: () => void;
}

/** What an operator signs for one account: deposits and its status. */
export function AccountPanel({ accountId, name, depositReference, onChange }: AccountPanelProps) {
  const texts = useTexts();
  const { operator } = useExchange();
  const signs = useStore(operator.store, (state) => state.operator?.role === 'operator');
  const { run, busy, fault } = useAction(onChange);
  const [done, setDone] = useState(false);
  const sign = async (command: () => Promise<unknown>) => {
    setDone(false);
    const succeeded = await run(command);
    setDone(succeeded);
    return succeeded;
  };

  // The exchange books a reference once, so a second click or a second operator cannot pay twice.
  const deposit = ({ amount, currency, reference }: Record<'amount' | 'currency' | 'reference', string>) =>
    sign(() => {
      const amountMicros = Math.round((readDecimal(amount) ?? 0) * MICROS);
      if (amountMicros < 1 || !Number.isSafeInteger(amountMicros)) throw new Error(texts.badAmount);
      const bookingDay = Math.floor(Date.now() / DAY_MS);
      const values = { accountId, currency: CURRENCIES.indexOf(currency), amountMicros, bookingDay };
      return operator.act('BookDeposit', values, reference.trim());
    });

  return (
    <Panel title={`${name} (${accountId})`}>
      {depositReference && <p className={css.note}>{`${texts.quote} ${depositReference}`}</p>}
      {!signs && <p className={css.note}>{texts.needsKey}</p>}
      <Form
        fields={[
          { name: 'amount', label: texts.amount, inputMode: 'decimal' },
          {
            name: 'currency',
            label: texts.currency,
            options: Object.fromEntries(CURRENCIES.map((code) => [code, code])),
          },
          { name: 'reference', label: texts.reference, maxLength: 64 },
        ]}
        submit={texts.deposit}
        busy={busy || !signs}
        onSubmit={deposit}
      />
      <Form
        fields={[
          { name: 'status', label: texts.status, options: { 0: texts.active, 1: texts.restricted, 2: texts.frozen } },
        ]}
        submit={texts.setStatus}
        busy={busy || !signs}
        onSubmit={({ status }) => sign(() => operator.act('SetAccountStatus', { accountId, status: Number(status) }))}
      />
      {done && (
        <p className={css.note} role="status">
          {texts.done}
        </p>
      )}
      {fault}
    </Panel>
  );
}

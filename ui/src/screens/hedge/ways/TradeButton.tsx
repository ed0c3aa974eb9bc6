import { useState } from 'react';
import { Button, Dialog, Form } from '../../../kit';

interface Trade {
  label: string;
  terms: string;
  send: () => Promise<unknown>;
}

/** Asks before a trade, and sends it once, on the terms that stood when the question was opened. */
export function TradeButton({ disabled, ...trade }: Trade & { disabled: boolean }) {
  return (
    <Dialog
      title={trade.label}
      trigger={
        <Button small disabled={disabled}>
          {trade.label}
        </Button>
      }
    >
      {(close) => <Question trade={trade} close={close} />}
    </Dialog>
  );
}

function Question({ trade, close }: { trade: Trade; close: () => void }) {
  const [{ label, terms, send }] = useState(trade);
  // After a lost answer it may have traded, and a second click would trade again.
  const [isSent, setSent] = useState(false);
  const submit = () => {
    setSent(true);
    return send();
  };
  return (
    <Form submit={label} disabled={isSent} onSubmit={submit} onDone={close} onCancel={close}>
      <p>{terms}</p>
    </Form>
  );
}

import { useState } from 'react';
import { Form } from '../../../kit';
import { useExchange } from '../../../services/context';
import { LABEL } from '../../../services/hedge/hedgeService';
import { useOpening } from '../../shared/useOpening';
import { CashFacts } from '../CashFacts';
import css from '../offer.module.css';
import { useHedgeFormat } from '../useHedgeFormat';
import type { HedgeRequest } from './requests';
import { useRequestTexts } from './texts';

/** Trades the answers as they stood when it was opened, so that a price cannot change under the button. */
export function Accept({ request, close }: { request: HedgeRequest; close: () => void }) {
  const texts = useRequestTexts();
  const format = useHedgeFormat();
  const { api } = useExchange();
  const { whenOpen } = useOpening();
  const { side, currency } = request;
  const [orders] = useState(() =>
    request.months.flatMap(({ instrument_name, offered_lots: amount, offered_price: price }) =>
      price === undefined ? [] : [{ instrument_name, amount, price }],
    ),
  );
  // After a failure some months may have traded, and a second click would trade them again.
  const [isSent, setSent] = useState(false);
  const send = async () => {
    setSent(true);
    let missedLots = 0;
    for (const order of orders) {
      const params = { ...order, time_in_force: 'immediate_or_cancel', label: LABEL };
      const answer = await whenOpen({ product: order.instrument_name.split('-')[0]! }, () =>
        api.call<{ order: { filled_amount: number } }>(`private/${side}`, params),
      );
      if (!answer) return false;
      missedLots += order.amount - answer.order.filled_amount;
    }
    if (missedLots > 0) throw new Error(texts.missed(missedLots));
  };
  return (
    <Form submit={texts.accept} disabled={isSent} onSubmit={send} onDone={close} onCancel={close}>
      {orders.map(({ instrument_name: name, amount, price }) => (
        <p key={name}>{`${name}: ${texts[side](amount)} · ${format.price(price, currency)}`}</p>
      ))}
      <dl className={css.facts}>
        <CashFacts legs={orders.map((order) => ({ ...order, direction: side }))} currency={currency} />
      </dl>
    </Form>
  );
}

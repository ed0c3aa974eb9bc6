import { useState } from 'react';
import button from '../../screens/shared/button.module.css';
import { Panel } from '../../screens/shared/Panel';
import { useExchange } from '../../services/context';
import { asRpcError } from '../../services/rpc/RpcError';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import css from './payoffs.module.css';
import { TEXTS } from './texts';
import { usePolled } from './usePolled';

export interface Ticker {
  mark_price?: number;
  last_price?: number | null;
  best_bid_price?: number | null;
  best_ask_price?: number | null;
}

/** Trades at the price on the button or better, and leaves no order resting. */
export function PayoffTicket({ name, ticker }: { name: string; ticker: Ticker | null }) {
  const { api } = useExchange();
  const texts = useTranslated(TEXTS);
  const canTrade = useVisitor().roles.includes('trade');
  const position = usePolled<{ size: number }>(canTrade ? 'private/get_position' : null, name, 2_000);
  const [lots, setLots] = useState('1');
  const [isBusy, setBusy] = useState(false);
  const [message, setMessage] = useState('');

  const send = async (side: 'buy' | 'sell', price: number) => {
    setBusy(true);
    try {
      const order = { instrument_name: name, amount: Number(lots), price, time_in_force: 'immediate_or_cancel' };
      const answer = await api.call<{ order: { filled_amount: number } }>(`private/${side}`, order);
      setMessage(`${texts.filled} ${answer.order.filled_amount}`);
    } catch (failure) {
      setMessage(asRpcError(failure).detail || asRpcError(failure).message);
    }
    setBusy(false);
  };
  const action = (side: 'buy' | 'sell', price: number | null | undefined) => (
    <button
      className={button.plain}
      disabled={!canTrade || !price || isBusy || !/^[1-9]\d*$/.test(lots)}
      onClick={() => price && void send(side, price)}
    >
      {texts[side]} {price ? price.toFixed(2) : '–'}
    </button>
  );

  return (
    <Panel title={texts.trade}>
      <dl className={css.terms}>
        <dt>{texts.last}</dt>
        <dd>{ticker?.last_price?.toFixed(2) ?? '–'}</dd>
        <dt>{texts.position}</dt>
        <dd>{canTrade ? position?.size : texts.signIn}</dd>
      </dl>
      <div className={css.row}>
        <label>
          {texts.lots} <input inputMode="numeric" size={4} value={lots} onChange={(e) => setLots(e.target.value)} />
        </label>
        {action('sell', ticker?.best_bid_price)}
        {action('buy', ticker?.best_ask_price)}
        <output>{message}</output>
      </div>
    </Panel>
  );
}

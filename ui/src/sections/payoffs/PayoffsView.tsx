import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { useTranslated } from '../section';
import { GovernancePanel } from './GovernancePanel';
import { type Chart, PayoffChart } from './PayoffChart';
import css from './payoffs.module.css';
import { PayoffTicket, type Ticker } from './PayoffTicket';
import { TEXTS } from './texts';
import { usePolled } from './usePolled';

interface Payoff {
  instrument_name: string;
  index: string;
  second_index?: string | null;
  currency: string;
  first_day: string;
  last_day: string;
  cap: number;
  fallback: number;
  parameters: number[];
  module: string;
}

function PayoffDetails({ payoff }: { payoff: Payoff }) {
  const texts = useTranslated(TEXTS);
  const name = payoff.instrument_name;
  const chart = usePolled<Chart>('public/contracts.get_chart', name, 10_000);
  const ticker = usePolled<Ticker>('public/ticker', name, 1_000);
  const terms = [
    [texts.index, [payoff.index, payoff.second_index].filter(Boolean).join(', ')],
    [texts.period, `${payoff.first_day} – ${payoff.last_day}`],
    [texts.cap, `${payoff.cap.toFixed(2)} ${payoff.currency}`],
    [texts.fallback, `${payoff.fallback.toFixed(2)} ${payoff.currency}`],
    [texts.parameters, payoff.parameters.join(', ').replace(/(, 0)+$/, '')],
    [texts.module, payoff.module],
  ];
  return (
    <>
      <Panel title={texts.chart}>
        {chart && <PayoffChart chart={chart} cap={payoff.cap} mark={ticker?.mark_price} />}
        <dl className={css.terms}>
          {terms.flatMap(([label, value]) => [<dt key={label}>{label}</dt>, <dd key={`${label}:`}>{value}</dd>])}
        </dl>
      </Panel>
      <PayoffTicket name={name} ticker={ticker} />
    </>
  );
}

/** The listed payoffs, each with its chart, terms and best prices. */
export function PayoffsView() {
  const texts = useTranslated(TEXTS);
  const payoffs = usePolled<Payoff[]>('public/contracts.get_payoffs', null, 5_000);
  const [chosen, setChosen] = useState('');
  const payoff = payoffs?.find((each) => each.instrument_name === chosen) ?? payoffs?.[0];
  return (
    <main className={css.page}>
      <label className={css.row}>
        {payoffs?.length === 0 ? texts.none : texts.payoffs}
        {payoff && (
          <select value={payoff.instrument_name} onChange={(event) => setChosen(event.target.value)}>
            {payoffs?.map(({ instrument_name }) => (
              <option key={instrument_name}>{instrument_name}</option>
            ))}
          </select>
        )}
      </label>
      {payoff && <PayoffDetails key={payoff.instrument_name} payoff={payoff} />}
      <GovernancePanel />
    </main>
  );
}

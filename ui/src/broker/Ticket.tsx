import { useState, type MouseEvent } from 'react';
import buttons from '../screens/shared/button.module.css';
import { Panel } from '../screens/shared/Panel';
import { call, messageOf, usePolled, type Desk, type Order, type Strategy } from './api';
import css from './broker.module.css';
import { word, type Texts } from './texts';

const STRATEGIES_EVERY_MS = 60_000;

const newOrderId = () => `web-${Date.now().toString(36)}`;

/** The second half of a double click would send a second order. */
const once = (act: () => void) => (event: MouseEvent) => event.detail < 2 && act();

interface TicketProps {
  apiKey: string;
  texts: Texts;
  desk: Desk;
  instrument: string;
  onInstrument: (name: string) => void;
  onSent: (order: Order) => void;
}

interface ChoiceProps {
  label: string;
  value: string;
  options: string[];
  onChange: (value: string) => void;
}

function Choice({ label, value, options, onChange }: ChoiceProps) {
  return (
    <label>
      {label}
      <select value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
    </label>
  );
}

export function Ticket({ apiKey, texts, desk, instrument, onInstrument, onSent }: TicketProps) {
  const strategies = usePolled<Strategy[]>(apiKey, 'strategies', STRATEGIES_EVERY_MS).value ?? [];
  const clients = desk.accounts.map((account) => account.client).filter((name) => name !== 'house');
  const [client, setClient] = useState(clients[0] ?? '');
  const [strategy, setStrategy] = useState('sweep');
  const [fields, setFields] = useState<Record<string, string>>({ lots: '250' });
  const [error, setError] = useState('');
  const names = strategies.find((each) => each.name === strategy)?.parameters ?? [];
  const sent = [...names, 'trigger_price', 'position_effect'].filter((name) => fields[name]);
  const send = (side: Order['side']) => {
    setError('');
    call<Order>(apiKey, 'POST', 'orders', {
      client_order_id: newOrderId(),
      client,
      instrument,
      side,
      strategy,
      lots: fields.lots,
      limit_price: fields.limit || null,
      parameters: Object.fromEntries(sent.map((name) => [name, fields[name]])),
    }).then(onSent, (problem) => setError(messageOf(problem)));
  };
  const exercise = () => {
    setError('');
    call(apiKey, 'POST', 'exercises', { reference: newOrderId(), client, instrument, lots: fields.lots }).catch(
      (problem) => setError(messageOf(problem)),
    );
  };
  const field = (name: string, label: string, placeholder = '') => (
    <label key={name}>
      {label}
      <input
        value={fields[name] ?? ''}
        placeholder={placeholder}
        onChange={(event) => setFields({ ...fields, [name]: event.target.value })}
      />
    </label>
  );
  return (
    <Panel title={texts.ticket}>
      <div className={css.form}>
        <Choice label={texts.client} value={client} options={clients} onChange={setClient} />
        <Choice
          label={texts.instrument}
          value={instrument}
          options={desk.books.map((book) => book.instrument)}
          onChange={onInstrument}
        />
        {field('lots', texts.lots)}
        {field('limit', texts.limit, texts.market)}
        {field('trigger_price', texts.stop)}
        <label>
          {texts.effect}
          <select
            value={fields.position_effect ?? ''}
            onChange={(event) => setFields({ ...fields, position_effect: event.target.value })}
          >
            <option value="">{texts.anyEffect}</option>
            <option value="close">{texts.close}</option>
            <option value="close_today">{texts.closeToday}</option>
            <option value="close_yesterday">{texts.closeYesterday}</option>
          </select>
        </label>
        <Choice
          label={texts.strategy}
          value={strategy}
          options={strategies.map((each) => each.name)}
          onChange={setStrategy}
        />
        {names.map((name) => field(name, name))}
      </div>
      <div className={css.form}>
        {(['buy', 'sell'] as const).map((side) => (
          <button key={side} className={buttons.primary} data-fill={side} onClick={once(() => send(side))}>
            {word(texts, side)}
          </button>
        ))}
        {desk.american_options.includes(instrument) && (
          <button className={buttons.plain} onClick={once(exercise)}>
            {texts.exercise}
          </button>
        )}
      </div>
      <p role="alert" className={css.failure}>
        {error}
      </p>
    </Panel>
  );
}

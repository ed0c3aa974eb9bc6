import type { FormEvent } from 'react';
import { useStore } from 'zustand';
import { readDecimal, readWhole } from '../../format/readNumber';
import { useVisitor } from '../../sections/useVisitor';
import button from '../shared/button.module.css';
import { Panel } from '../shared/Panel';
import { Segmented } from '../shared/Segmented';
import css from './compute.module.css';
import { draft } from './draft';
import type { Quote } from './types';
import { requestId, useAction, usePolled, useWords } from './useGrid';

const TIERS = ['spot', 'standard', 'guaranteed'] as const;

/** Quotes the form as it is typed, and rents at no more than the price that it shows. */
export function RentPanel({ models, currency }: { models: string[]; currency: string }) {
  const { t, money, provider } = useWords();
  const mayTrade = useVisitor().roles.includes('trade');
  const form = useStore(draft);
  const { api, run, allow, busy, error } = useAction();
  const model = form.model || (models.includes('H100') ? 'H100' : (models[0] ?? ''));
  const gpus = readWhole(form.gpus);
  const hours = readDecimal(form.hours);
  const start = form.start && form.tier !== 'spot' ? { start_s: Date.parse(`${form.start}Z`) / 1000 } : {};
  const demand = model && gpus && hours ? { model, gpus, hours, tier: form.tier, ...start } : null;
  const { value: quote, error: noQuote } = usePolled<Quote>('public/grid.get_quote', demand);

  const rent = (event: FormEvent) => {
    event.preventDefault();
    if (!quote) return;
    run(async () => {
      await allow(quote.total);
      await api.call('private/grid.rent', { ...demand, max_price: quote.price, request_id: requestId() });
    });
  };
  const field = (name: 'gpus' | 'hours' | 'start', label: string, type = 'text') => (
    <label>
      {label}
      <input
        type={type}
        value={form[name]}
        disabled={name === 'start' && form.tier === 'spot'}
        onChange={({ target }) => draft.setState({ [name]: target.value })}
      />
    </label>
  );
  return (
    <Panel title={t.rentTitle}>
      <form className={css.body} onSubmit={rent}>
        <div className={css.fields}>
          <label>
            {t.model}
            <select value={model} onChange={({ target }) => draft.setState({ model: target.value })}>
              {[...new Set([...models, model])].map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
          {field('gpus', t.gpus)}
          {field('hours', t.hours)}
          {field('start', t.startHint, 'datetime-local')}
        </div>
        <Segmented
          label={t.tier}
          value={form.tier}
          onChange={(tier) => draft.setState({ tier })}
          options={TIERS.map((value) => ({ value, text: t.tiers[value] }))}
        />
        <p className="muted">{t.tierNotes[form.tier]}</p>
        <output>
          {quote
            ? t.quote(provider(quote), quote.region, money(quote.price))
            : (noQuote ?? (demand ? t.loading : t.badNumbers))}
        </output>
        <button type="submit" className={button.primary} disabled={!quote || !mayTrade || busy}>
          {t.rent(`${money(quote?.total)} ${currency}`)}
        </button>
        {error && <p role="alert">{error}</p>}
      </form>
    </Panel>
  );
}

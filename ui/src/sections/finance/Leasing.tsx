import { useState } from 'react';
import { usePolled } from '../../screens/compute/useGrid';
import { List, useFinance } from './parts';
import type { Word } from './texts';

interface Contract {
  lease_id: number;
  model: string;
  simulated: boolean;
  earned: number;
  unpaid: number;
}

interface LeaseReceivable {
  id: number;
  state: Word;
  seller: number;
  lease: Contract;
  face: number;
  quote: { price: number };
  price: number;
  collected: number;
  arrears: number;
  written_off: number;
}

function useLeases() {
  const { t, api } = useFinance();
  return {
    signed: (id: number) => api.call<object>('private/grid.get_lease_statement', { lease_id: id }),
    named: ({ lease_id, model, simulated }: Contract) => `${lease_id}: ${model}${simulated ? ` (${t.simulated})` : ''}`,
  };
}

export function LeaseReceivables() {
  const { t, api, money, me, button, form, send, fault } = useFinance();
  const { signed, named } = useLeases();
  return (
    <List
      title="leaseReceivables"
      answer={usePolled<LeaseReceivable[]>('private/finance.get_lease_receivables')}
      columns={{
        id: (row) => row.id,
        state: (row) => t[row.state],
        lease: (row) => named(row.lease),
        face: (row) => money(row.face),
        modelPrice: (row) => money(row.quote.price),
        price: (row) => money(row.price),
        collected: (row) => money(row.collected),
        arrears: (row) => money(row.arrears),
        losses: (row) => money(row.written_off),
      }}
      actions={({ id, state, seller, price }) =>
        state === 'offered' &&
        (seller === me
          ? button('cancel', () => send('cancel_lease_receivable', { id }))
          : button('buy', () => send('buy_lease_receivable', { id }, price)))
      }
    >
      {form('sell', { lease: '', face: '' }, async ({ number }) => {
        const terms = { lease: await signed(number('lease')), face: number('face') };
        const { price } = await api.call<{ price: number }>('private/finance.quote_lease_receivable', terms);
        if (window.confirm(`${t.proceed} ${money(price)}`))
          await send('offer_lease_receivable', { terms, price }, terms.face);
      })}
      {fault}
    </List>
  );
}

export function PledgedLeases() {
  const { money, form, send, fault } = useFinance();
  const { signed, named } = useLeases();
  const [id, setId] = useState<number>();
  const leases = usePolled<Contract[]>('private/finance.get_pledged_leases', id ? { id } : null);
  return (
    <List
      title="pledgedLeases"
      answer={id ? leases : { value: [] }}
      columns={{ lease: named, loan: () => id, earned: (row) => money(row.earned), unpaid: (row) => money(row.unpaid) }}
    >
      {form('show', { loan: '' }, ({ number }) => Promise.resolve(number('loan')).then(setId))}
      {form('pledge', { loan: '', lease: '' }, async ({ number }) => {
        await send('pledge_lease', { id: number('loan'), lease: await signed(number('lease')) });
        setId(number('loan'));
      })}
      {fault}
    </List>
  );
}

interface Swap {
  id: number;
  state: Word;
  holder: number;
  terms: {
    model: string;
    side: 'buy' | 'sell';
    first_day: string;
    last_day: string;
    price: number;
    min_gpu_hours: number;
    max_gpu_hours: number;
  };
  collateral: number;
  gpu_hours?: number;
  index?: number;
  paid: number;
}

const DAY = 'YYYY-MM-DD';
const SWAP_FIELDS = {
  model: 'H100',
  firstDay: DAY,
  lastDay: DAY,
  fixedPrice: '',
  minHours: '',
  maxHours: '',
  cap: '1',
};

export function Swaps() {
  const { t, money, me, button, form, send, fault } = useFinance();
  const request = (word: Word, side: Swap['terms']['side']) =>
    form(word, SWAP_FIELDS, async ({ text, number, decimal }) => {
      const terms = {
        model: text('model'),
        side,
        first_day: text('firstDay'),
        last_day: text('lastDay'),
        price: decimal('fixedPrice'),
        min_gpu_hours: number('minHours'),
        max_gpu_hours: number('maxHours'),
        cap: decimal('cap'),
      };
      const collateral = terms.max_gpu_hours * terms.cap;
      if (window.confirm(`${t[word]}? ${t.collateral}: ${money(collateral)}`))
        await send('request_swap', { terms }, collateral);
    });
  return (
    <List
      title="swaps"
      answer={usePolled<Swap[]>('private/finance.get_swaps')}
      columns={{
        id: (row) => row.id,
        state: (row) => t[row.state],
        terms: ({ terms }) => `${terms.side === 'buy' ? t.rents : t.lets} ${terms.model}`,
        period: ({ terms }) => `${terms.first_day} – ${terms.last_day}`,
        gpuHours: ({ terms }) => `${terms.min_gpu_hours} – ${terms.max_gpu_hours}`,
        fixedPrice: (row) => money(row.terms.price),
        collateral: (row) => money(row.collateral),
        metered: (row) => money(row.gpu_hours),
        index: (row) => money(row.index),
        holderGain: (row) => money(row.paid),
      }}
      actions={({ id, state, holder, collateral }) =>
        state === 'offered' &&
        (holder === me
          ? button('cancel', () => send('cancel_swap', { id }))
          : button('accept', () => send('accept_swap', { id }, collateral)))
      }
    >
      {request('fixCost', 'buy')}
      {request('fixRevenue', 'sell')}
      {fault}
    </List>
  );
}

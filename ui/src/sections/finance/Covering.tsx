import { usePolled } from '../../screens/compute/useGrid';
import { List, useFinance } from './parts';
import type { Word } from './texts';

interface Receivable {
  id: number;
  state: Word;
  seller: number;
  terms: { delivery_id: number; face: number };
  quote: { buyer_rating: string; price: number };
  price: number;
  collected: number;
  arrears: number;
  written_off: number;
}

export function Receivables() {
  const { t, api, money, me, button, form, send, fault } = useFinance();
  const receivables = usePolled<Receivable[]>('private/finance.get_receivables');
  return (
    <List
      title="receivables"
      answer={receivables}
      columns={{
        id: (row) => row.id,
        state: (row) => t[row.state],
        delivery: (row) => row.terms.delivery_id,
        rating: (row) => row.quote.buyer_rating,
        face: (row) => money(row.terms.face),
        modelPrice: (row) => money(row.quote.price),
        price: (row) => money(row.price),
        collected: (row) => money(row.collected),
        arrears: (row) => money(row.arrears),
        losses: (row) => money(row.written_off),
      }}
      actions={({ id, state, seller, price }) =>
        state === 'offered' &&
        (seller === me
          ? button('cancel', () => send('cancel_receivable', { id }))
          : button('buy', () => send('buy_receivable', { id }, price)))
      }
    >
      {form('sell', { delivery: '', face: '' }, async ({ number }) => {
        const terms = { delivery_id: number('delivery'), face: number('face') };
        const { price } = await api.call<{ price: number }>('private/finance.quote_receivable', terms);
        if (window.confirm(`${t.proceed} ${money(price)}`))
          await send('offer_receivable', { terms, price }, terms.face);
      })}
      {fault}
    </List>
  );
}

interface Policy {
  id: number;
  state: Word;
  holder: number;
  terms: {
    supply?: { delivery_id: number; gpu_hours: number; penalty: number };
    put?: { index: string; gpus: number; strike: number; expiry: string };
  };
  quote: { premium: number; collateral: number };
  premium: number;
  paid: number;
}

export function Policies() {
  const { t, api, money, me, button, form, send, fault } = useFinance();
  const policies = usePolled<Policy[]>('private/finance.get_policies');
  const request = async (terms: object, premium: number) => {
    const quote = await api.call<Policy['quote']>('private/finance.quote_policy', terms);
    if (window.confirm(`${t.proceed} ${money(premium)} (${t.modelPrice}: ${money(quote.premium)})`))
      await send('request_policy', { terms, premium }, premium);
  };
  return (
    <List
      title="policies"
      answer={policies}
      columns={{
        id: (row) => row.id,
        state: (row) => t[row.state],
        cover: ({ terms: { supply, put } }) =>
          put
            ? `${put.gpus} × ${put.index}, ${t.strike} ${money(put.strike)}, ${put.expiry}`
            : `${t.delivery} ${supply?.delivery_id}, ${supply?.gpu_hours} ${t.gpuHours}, ${t.penalty} ${money(supply?.penalty)}`,
        collateral: (row) => money(row.quote.collateral),
        modelPrice: (row) => money(row.quote.premium),
        premium: (row) => money(row.premium),
        paid: (row) => money(row.paid),
      }}
      actions={({ id, state, holder, quote }) =>
        state === 'offered' &&
        (holder === me
          ? button('cancel', () => send('cancel_policy', { id }))
          : button('underwrite', () => send('underwrite', { id }, quote.collateral)))
      }
    >
      {form('supply', { delivery: '', gpuHours: '', penalty: '0.50', cap: '2', premium: '' }, ({ number, decimal }) =>
        request(
          {
            supply: {
              delivery_id: number('delivery'),
              gpu_hours: number('gpuHours'),
              penalty: decimal('penalty'),
              cap: decimal('cap'),
            },
          },
          number('premium'),
        ),
      )}
      {form('put', { index: '', gpus: '', strike: '', expiry: 'YYYY-MM-DD', premium: '' }, ({ text, number }) =>
        request(
          { put: { index: text('index'), gpus: number('gpus'), strike: number('strike'), expiry: text('expiry') } },
          number('premium'),
        ),
      )}
      {fault}
    </List>
  );
}

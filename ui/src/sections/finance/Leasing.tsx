import { usePolled } from '../../kit';
import type { Lease } from '../../screens/compute/types';
import { useVisitor } from '../useVisitor';
import { ClaimsButton } from './Claims';
import { byId, dealOf, Listing, State } from './parts';
import type { Word } from './texts';
import { field, useFinance, useMe } from './useFinance';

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
  const { t, api, format } = useFinance();
  const params = useVisitor().services?.grid ? { count: 100 } : null;
  const sold = (usePolled<{ leases: Lease[] }>('private/grid.get_sales', params).value?.leases ?? [])
    .filter(({ state, tier }) => tier !== 'spot' && (state === 'running' || state === 'reserved'))
    .map(
      ({ lease_id, gpus, model, end_s }) =>
        [lease_id, `${lease_id}: ${gpus} × ${model}, ${format.day(end_s * 1000)}`] as const,
    );
  return {
    /** A choice among the leases that the account has sold, if it has any. */
    lease: sold.length > 0 && { options: Object.fromEntries(sold) },
    signed: (id: string) => api.call<object>('private/grid.get_lease_statement', { lease_id: Number(id) }),
    named: ({ lease_id, model, simulated }: Contract) => `${lease_id}: ${model}${simulated ? ` (${t.simulated})` : ''}`,
  };
}

export function LeaseReceivables() {
  const { t, api, money, ask, send } = useFinance();
  const me = useMe();
  const { lease, signed, named } = useLeases();
  const sell = async (typed: { lease: string; face: string }) => {
    const face = Number(typed.face);
    const terms = async () => ({ lease: await signed(typed.lease), face });
    const { price } = await api.call<{ price: number }>('private/finance.quote_lease_receivable', await terms());
    // A statement is good for two minutes, and the user may take longer.
    const proceed = async () => send('offer_lease_receivable', { terms: await terms(), price }, face);
    return { review: `${t.proceed} ${money(price)}`, proceed };
  };
  return (
    <Listing
      title="leaseReceivables"
      empty="noRent"
      answer={usePolled<LeaseReceivable[]>('private/finance.get_lease_receivables')}
      rowKey={byId}
      deal={dealOf('receivable')}
      actions={lease && ask('sellRent', { lease, face: field.amount() }, sell)}
      columns={{
        id: byId,
        state: (row) => <State of={row.state} />,
        lease: (row) => named(row.lease),
        face: (row) => money(row.face),
        modelPrice: (row) => money(row.quote.price),
        price: (row) => money(row.price),
        collected: (row) => money(row.collected),
        debt: (row) => row.state === 'offered' && <ClaimsButton of={{ receivable_id: row.id }} />,
        arrears: (row) => money(row.arrears),
        losses: (row) => money(row.written_off),
      }}
      rowActions={({ id, state, seller, price }) =>
        state === 'offered' &&
        (seller === me
          ? ask('cancel', {}, () => send('cancel_lease_receivable', { id }))
          : ask('buy', {}, () => send('buy_lease_receivable', { id }, price), {
              description: `${t.rentRisk} ${t.proceed} ${money(price)}`,
            }))
      }
    />
  );
}

export function PledgedLeases({ id, mayPledge }: { id: number; mayPledge: boolean }) {
  const { money, ask, send } = useFinance();
  const { lease, signed, named } = useLeases();
  const pledge = async (typed: { lease: string }) => send('pledge_lease', { id, lease: await signed(typed.lease) });
  return (
    <Listing
      title="pledgedLeases"
      empty="noPledges"
      answer={usePolled<Contract[]>('private/finance.get_pledged_leases', { id })}
      rowKey={(row) => row.lease_id}
      actions={mayPledge && lease && ask('pledge', { lease }, pledge)}
      columns={{ lease: named, earned: (row) => money(row.earned), unpaid: (row) => money(row.unpaid) }}
    />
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

const SWAP_FIELDS = {
  model: field.text('H100'),
  fixedPrice: field.decimal(),
  firstDay: field.date,
  lastDay: field.date,
  minHours: field.whole(),
  maxHours: field.whole(),
  cap: field.decimal(1),
};

export function Swaps() {
  const { t, format, money, ask, send } = useFinance();
  const me = useMe();
  const request = (word: Word, side: Swap['terms']['side']) =>
    ask(word, SWAP_FIELDS, (typed) => {
      const terms = {
        model: typed.model,
        side,
        first_day: typed.firstDay,
        last_day: typed.lastDay,
        price: Number(typed.fixedPrice),
        min_gpu_hours: Number(typed.minHours),
        max_gpu_hours: Number(typed.maxHours),
        cap: Number(typed.cap),
      };
      const collateral = terms.max_gpu_hours * terms.cap;
      const proceed = () => send('request_swap', { terms }, collateral);
      return Promise.resolve({ review: `${t.willHold} ${money(collateral)}`, proceed });
    });
  return (
    <Listing
      title="allSwaps"
      empty="noSwaps"
      answer={usePolled<Swap[]>('private/finance.get_swaps')}
      rowKey={byId}
      deal={dealOf('swap')}
      actions={
        <>
          {request('fixCost', 'buy')}
          {request('fixRevenue', 'sell')}
        </>
      }
      columns={{
        id: byId,
        state: (row) => <State of={row.state} />,
        terms: ({ terms }) => `${terms.side === 'buy' ? t.rents : t.lets} ${terms.model}`,
        period: ({ terms }) => `${terms.first_day} – ${terms.last_day}`,
        gpuHours: ({ terms }) => `${format.lots(terms.min_gpu_hours)} – ${format.lots(terms.max_gpu_hours)}`,
        fixedPrice: (row) => money(row.terms.price),
        collateral: (row) => money(row.collateral),
        metered: (row) => money(row.gpu_hours),
        meanIndex: (row) => money(row.index),
        holderGain: (row) => money(row.paid),
      }}
      rowActions={({ id, state, holder, collateral }) =>
        state === 'offered' &&
        (holder === me
          ? ask('cancel', {}, () => send('cancel_swap', { id }))
          : ask('accept', {}, () => send('accept_swap', { id }, collateral), {
              description: `${t.willHold} ${money(collateral)}`,
            }))
      }
    />
  );
}

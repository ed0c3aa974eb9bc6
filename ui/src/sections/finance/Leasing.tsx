import { usePolled } from '../../kit';
import type { Lease } from '../../screens/compute/types';
import { useDateAfter, useIndexPrice } from '../../screens/shared/useFormDefaults';
import { useVisitor } from '../useVisitor';
import { ClaimsButton } from './Claims';
import { byId, dealOf, Listing, State } from './parts';
import type { Word } from './texts';
import { DEFAULT_MODEL, field, useFinance, useMe } from './useFinance';

const HOUR_S = 3600;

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
  const open = (usePolled<{ leases: Lease[] }>('private/grid.get_sales', params).value?.leases ?? [])
    .filter(({ state, tier }) => tier !== 'spot' && (state === 'running' || state === 'reserved'))
    .toSorted((a, b) => a.lease_id - b.lease_id);
  const sold = open.map(
    ({ lease_id, gpus, model, end_s }) =>
      [lease_id, `${lease_id}: ${gpus} × ${model}, ${format.day(end_s * 1000)}`] as const,
  );
  return {
    /** A choice among the leases that the account has sold, if it has any. */
    lease: sold.length > 0 && { options: Object.fromEntries(sold) },
    first: open[0],
    signed: (id: string) => api.call<object>('private/grid.get_lease_statement', { lease_id: Number(id) }),
    named: ({ lease_id, model, simulated }: Contract) => `${lease_id}: ${model}${simulated ? ` (${t.simulated})` : ''}`,
  };
}

/** Half of a lease's remaining rent, which leaves room for the commission and for the hours that pass meanwhile. */
const suggestedFace = ({ gpus, price, start_s, end_s }: Lease, todayS: number) =>
  Math.floor((gpus * price * (end_s - Math.max(start_s, todayS))) / HOUR_S / 2);

export function LeaseReceivables() {
  const { t, api, money, ask, send } = useFinance();
  const me = useMe();
  const { lease, first, signed, named } = useLeases();
  const todayS = Date.parse(useDateAfter()(0)) / 1000;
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
      actions={lease && ask('sellRent', { lease, face: field.amount(first && suggestedFace(first, todayS)) }, sell)}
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

/** Opens with thirty days of up to one GPU at the index, from next week on. */
function useSwapFields() {
  const dateAfter = useDateAfter();
  return {
    model: field.text(DEFAULT_MODEL),
    fixedPrice: field.decimal(useIndexPrice(DEFAULT_MODEL)),
    firstDay: field.date(dateAfter(7)),
    lastDay: field.date(dateAfter(36)),
    minHours: field.whole(360),
    maxHours: field.whole(720),
    cap: field.decimal(1),
  };
}

export function Swaps() {
  const { t, format, money, ask, send } = useFinance();
  const me = useMe();
  const fields = useSwapFields();
  const request = (word: Word, side: Swap['terms']['side']) =>
    ask(word, fields, (typed) => {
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

import { Ask, usePolled } from '../../kit';
import { useGrid } from './useGrid';

const priced = (typed: string) => (typed ? { price: Number(typed) } : {});

/** Sets or ends the price at which a lease's idle hours are offered. */
export function SellIdle({ leaseId }: { leaseId: number }) {
  const { l, call, mayTrade } = useGrid();
  const id = { lease_id: leaseId };
  const floor = usePolled<{ price?: number; hours_ahead: number }>(
    'private/grid.get_idle_floor',
    mayTrade ? id : null,
  ).value;
  if (!floor) return null;
  return (
    <Ask
      label={l.sellIdle}
      description={l.aboutIdle}
      fields={[
        { name: 'price', label: l.floor, number: 'decimal', required: false, defaultValue: floor.price },
        { name: 'hours', label: l.hoursAhead, number: 'whole', defaultValue: floor.hours_ahead },
      ]}
      onSubmit={({ price, hours }) => call('set_idle_floor', { ...id, ...priced(price), hours_ahead: Number(hours) })}
    />
  );
}

/** Offers or withdraws all unpaid months of a contract. */
export function ResellMonths({ contractId }: { contractId: number }) {
  const { t, l, call, allow } = useGrid();
  return (
    <Ask
      small
      label={l.resellMonths}
      description={l.aboutResellMonths}
      fields={[{ name: 'price', label: t.eachHour, number: 'decimal', required: false }]}
      onSubmit={({ price }) => allow(0).then(() => call('resell', { lease_id: contractId, ...priced(price) }))}
    />
  );
}

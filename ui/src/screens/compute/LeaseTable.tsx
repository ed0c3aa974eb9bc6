import button from '../shared/button.module.css';
import { Table, type Column } from '../shared/Table';
import type { Lease } from './types';
import { useWords } from './useGrid';

/** Leases, newest first. With `onOpen`, each number is a button. */
export function LeaseTable({
  label,
  leases,
  onOpen,
}: {
  label: string;
  leases: Lease[];
  onOpen?: (id: number) => void;
}) {
  const { t, money, time, provider } = useWords();
  const number = ({ lease_id: id }: Lease) =>
    onOpen ? (
      <button type="button" className={`${button.plain} ${button.small}`} onClick={() => onOpen(id)}>
        {t.lease} {id}
      </button>
    ) : (
      id
    );
  const columns: Column<Lease>[] = [
    { key: 'id', head: t.lease, start: true, cell: number },
    { key: 'state', head: t.state, start: true, cell: ({ state }) => t.states[state] },
    { key: 'what', head: t.machines, start: true, cell: ({ gpus, model }) => `${gpus} × ${model}` },
    { key: 'tier', head: t.tier, start: true, spare: true, cell: ({ tier }) => t.tiers[tier] },
    { key: 'provider', head: t.provider, start: true, cell: provider },
    { key: 'start', head: t.start, spare: true, cell: (lease) => time(lease.start_s) },
    { key: 'end', head: t.end, cell: (lease) => time(lease.end_s) },
    { key: 'price', head: t.price, cell: ({ price }) => money(price) },
    { key: 'held', head: t.held, cell: ({ held }) => money(held) },
    { key: 'billed', head: t.billed, cell: ({ billed }) => money(billed) },
  ];
  return <Table label={label} columns={columns} rows={leases} rowKey={(lease) => String(lease.lease_id)} />;
}

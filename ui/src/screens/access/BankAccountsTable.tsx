import { Table, type Column } from '../shared/Table';
import { RowButton, Time } from './parts';
import { useTexts } from './texts';

export interface BankAccount {
  id: string;
  address: string;
  registered: boolean;
  usable_at: number;
}

/** The registered ones among these bank accounts. */
export function BankAccountsTable({ rows, onRemove }: { rows: BankAccount[]; onRemove: (id: string) => unknown }) {
  const texts = useTexts();
  const columns: Column<BankAccount>[] = [
    { key: 'address', head: texts.address, start: true, cell: (row) => row.address },
    { key: 'usable', head: texts.usable, start: true, cell: (row) => <Time ms={row.usable_at} /> },
    {
      key: 'act',
      head: texts.actions,
      cell: (row) => <RowButton text={texts.remove} confirm={texts.confirmRemove} onClick={() => onRemove(row.id)} />,
    },
  ];
  return (
    <Table label={texts.banks} columns={columns} rows={rows.filter((row) => row.registered)} rowKey={(row) => row.id} />
  );
}

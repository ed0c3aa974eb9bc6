import type { ReactNode } from 'react';
import { Ask, List, Time, type Answer } from '../../kit';
import { useTexts } from './texts';

export interface BankAccount {
  id: string;
  address: string;
  registered: boolean;
  usable_at: number;
}

interface BankAccountsProps {
  answer: Answer<BankAccount[]>;
  /** The button that registers another. */
  add: ReactNode;
  onRemove: (id: string) => Promise<unknown>;
}

/** The registered ones among these bank accounts. */
export function BankAccounts({ answer, add, onRemove }: BankAccountsProps) {
  const texts = useTexts();
  return (
    <List<BankAccount>
      title={texts.registeredBanks}
      answer={{ ...answer, value: answer.value?.filter((row) => row.registered) }}
      rowKey={(row) => row.id}
      empty={texts.noBanks}
      actions={add}
      rowActions={(row) => (
        <Ask small label={texts.remove} description={row.address} onSubmit={() => onRemove(row.id)} />
      )}
      columns={[
        { key: 'address', head: texts.address, start: true, cell: (row) => row.address },
        { key: 'usable', head: texts.usable, start: true, cell: (row) => <Time ms={row.usable_at} /> },
      ]}
    />
  );
}

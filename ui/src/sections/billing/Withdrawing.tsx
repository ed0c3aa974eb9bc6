import { Ask, ONCE, usePolled } from '../../kit';
import { BankAccounts, type BankAccount } from '../../screens/access/BankAccounts';
import { OwnWithdrawals } from '../../screens/access/OwnWithdrawals';
import { useTexts } from '../../screens/access/texts';
import type { OwnCredentials } from '../../screens/access/useProof';
import { useExchange } from '../../services/context';
import { Payouts } from './Payouts';

/** The account's bank accounts, withdrawals and payout schedules. */
export function Withdrawing({ mainCurrency }: { mainCurrency?: string }) {
  const texts = useTexts();
  const { api } = useExchange();
  const banks = usePolled<BankAccount[]>('private/identity.get_bank_accounts');
  const own = usePolled<OwnCredentials>('private/identity.get_credentials', {}, ONCE).value;
  const code = { name: 'code', label: texts.code, inputMode: 'numeric', autoComplete: 'one-time-code' } as const;
  const add = (
    <Ask
      small
      primary
      label={texts.addBank}
      fields={[
        { name: 'address', label: texts.address, maxLength: 64, wide: true },
        ...(own?.passkeys.length ? [] : [code]),
      ]}
      onSubmit={(values) => api.call('private/identity.add_bank_account', { ...values, code: values.code ?? '' })}
    />
  );
  return (
    <>
      <BankAccounts
        answer={banks}
        add={add}
        onRemove={(address) => api.call('private/identity.remove_bank_account', { address })}
      />
      <OwnWithdrawals banks={banks.value ?? []} mainCurrency={mainCurrency} />
      <Payouts banks={banks.value ?? []} />
    </>
  );
}

import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { Ask, List, Money, usePolled } from '../../kit';
import { useExchange } from '../../services/context';
import { useGuaranteeTexts } from './guaranteeTexts';

interface Guarantee {
  kind: 'line' | 'member' | 'bank';
  guarantor: number;
  beneficiary: number;
  currency: string;
  amount: number;
}

/** The guarantees that an account has received or given, and the form that sets one of its own. */
export function Guarantees() {
  const texts = useGuaranteeTexts();
  const format = useFormat();
  const { api, account } = useExchange();
  const balances = useStore(account.store, (state) => state.balances);
  const give = (
    <Ask
      small
      label={texts.give}
      description={texts.aboutGiving}
      disabled={balances.length === 0}
      fields={[
        { name: 'holder', label: texts.holder, number: 'whole' },
        {
          name: 'currency',
          label: texts.currency,
          options: Object.fromEntries(balances.map(({ currency }) => [currency, currency])),
        },
        { name: 'amount', label: texts.limit, number: 'decimal' },
      ]}
      onSubmit={({ holder, currency, amount }) =>
        Promise.resolve({
          review: texts.review(holder, `${format.money(Number(amount))} ${currency}`),
          proceed: () =>
            api.call('private/calx.set_guarantee', { beneficiary: Number(holder), currency, amount: Number(amount) }),
        })
      }
    />
  );
  return (
    <List<Guarantee>
      title={texts.title}
      answer={usePolled<Guarantee[]>('private/calx.get_guarantees', {})}
      rowKey={(row) => `${row.guarantor} ${row.beneficiary} ${row.currency}`}
      empty={texts.none}
      actions={give}
      columns={[
        {
          key: 'guarantor',
          head: texts.guarantor,
          start: true,
          cell: ({ kind, guarantor }) => (kind === 'line' ? texts.line : `${texts[kind]} ${guarantor}`),
        },
        { key: 'holder', head: texts.holder, cell: (row) => row.beneficiary },
        { key: 'limit', head: texts.limit, cell: (row) => <Money value={row.amount} currency={row.currency} /> },
      ]}
    />
  );
}

import { Ask, Button, LinkButton, Meter, Money, Page, Stats, useAction, usePolled } from '../../kit';
import { saveTable } from '../hedge/saveTable';
import { LeaseTable } from './LeaseTable';
import { SavedFolders } from './SavedFolders';
import { StoredFiles } from './StoredFiles';
import type { Info, Spending } from './types';
import { useGrid } from './useGrid';

interface BillPage {
  rows: Record<string, string>[];
  continuation?: string;
}

/** The buyer's leases, spending and bill. */
export function LeasesPage({ currency }: Info) {
  const { t, i, format, call, mayTrade } = useGrid();
  const { run, busy, fault } = useAction();
  const spending = usePolled<Spending>('private/grid.get_spending').value;
  const accrued = usePolled<{ accrued: number }>('private/grid.get_costs').value?.accrued;
  const { billed = 0, held = 0, budget } = spending ?? {};

  const saveBill = async () => {
    const rows: Record<string, string>[] = [];
    let continuation: string | undefined;
    do {
      const bill: BillPage = await call<BillPage>('get_bill', { count: 1000, continuation });
      rows.unshift(...bill.rows.toReversed());
      continuation = bill.continuation;
    } while (continuation);
    // A credit is a negative number, which must not be escaped like a formula.
    const cells = rows.map((row) => Object.values(row).map((cell) => (/^-[\d.]+$/.test(cell) ? Number(cell) : cell)));
    saveTable('compute-bill.csv', [Object.keys(rows[0] ?? {}), ...cells]);
  };
  const actions = (
    <>
      <Button disabled={busy || !billed} onClick={() => void run(saveBill)}>
        {t.bill}
      </Button>
      <Ask
        label={t.setBudget}
        disabled={!mayTrade}
        fields={[{ name: 'amount', label: t.askBudget, number: 'amount', required: false, defaultValue: budget }]}
        onSubmit={({ amount }) => call('set_budget', amount ? { amount: Number(amount) } : {})}
      />
      <LinkButton primary href="#compute/rent">
        {t.rentTitle}
      </LinkButton>
    </>
  );
  const used = budget ? (billed + held) / budget : undefined;
  return (
    <Page {...t.pages.leases} actions={actions}>
      {fault}
      <Stats
        items={[
          { label: t.billedThisMonth, value: <Money value={spending?.billed} currency={currency} /> },
          { label: i.accrued, value: <Money value={accrued} currency={currency} />, note: i.accruedNote },
          { label: t.held, value: <Money value={spending?.held} currency={currency} />, note: t.heldNote },
          {
            label: t.budget,
            value: <Money value={budget} currency={currency} />,
            note: used !== undefined && <Meter share={used}>{format.share(used)}</Meter>,
          },
        ]}
      />
      <LeaseTable
        empty={
          <>
            {t.noLeases} <a href="#compute/rent">{t.chooseMachines}</a>
          </>
        }
      />
      <SavedFolders />
      <StoredFiles />
    </Page>
  );
}

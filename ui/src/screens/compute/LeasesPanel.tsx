import { useState } from 'react';
import { readDecimal } from '../../format/readNumber';
import { saveTable } from '../hedge/saveTable';
import button from '../shared/button.module.css';
import { Empty } from '../shared/Empty';
import { Panel } from '../shared/Panel';
import css from './compute.module.css';
import { LeaseDetail } from './LeaseDetail';
import { LeaseTable } from './LeaseTable';
import type { Lease, Spending } from './types';
import { useAction, usePolled, useWords } from './useGrid';

interface BillPage {
  rows: Record<string, string>[];
  continuation?: string;
}

/** The buyer's leases, spending and bill. The newest lease is open until another is chosen. */
export function LeasesPanel() {
  const { t, money } = useWords();
  const { api, run, busy, error } = useAction();
  const page = usePolled<{ leases: Lease[] }>('private/grid.get_leases', { count: 20 });
  const spending = usePolled<Spending>('private/grid.get_spending').value;
  const [chosen, setChosen] = useState<number>();
  const leases = page.value?.leases;
  const open = leases?.find((lease) => lease.lease_id === chosen) ?? leases?.[0];

  const setBudget = () => {
    const typed = window.prompt(t.askBudget, String(spending?.budget ?? ''))?.trim();
    if (typed === undefined) return;
    const amount = readDecimal(typed);
    if (typed && amount === null) window.alert(t.badBudget);
    else run(() => api.call('private/grid.set_budget', typed ? { amount } : {}));
  };
  const saveBill = async () => {
    const rows: Record<string, string>[] = [];
    let continuation: string | undefined;
    do {
      const bill: BillPage = await api.call<BillPage>('private/grid.get_bill', { count: 1000, continuation });
      rows.unshift(...bill.rows.toReversed());
      continuation = bill.continuation;
    } while (continuation);
    // A credit is a negative number, which must not be escaped like a formula.
    const cells = rows.map((row) => Object.values(row).map((cell) => (/^-[\d.]+$/.test(cell) ? Number(cell) : cell)));
    saveTable('compute-bill.csv', [Object.keys(rows[0] ?? {}), ...cells]);
  };
  const small = `${button.plain} ${button.small}`;
  const actions = spending && (
    <>
      <span className="muted">{t.spending(money(spending.billed), money(spending.held))}</span>
      <button type="button" className={small} disabled={busy} onClick={setBudget}>
        {t.budget}: {money(spending.budget)}
      </button>
      <button type="button" className={small} disabled={busy || !spending.billed} onClick={() => run(saveBill)}>
        {t.bill}
      </button>
    </>
  );
  return (
    <Panel title={t.leases} actions={actions}>
      {error && (
        <p className={css.body} role="alert">
          {error}
        </p>
      )}
      {leases && open ? (
        <>
          <LeaseTable label={t.leases} leases={leases} onOpen={setChosen} />
          <LeaseDetail key={open.lease_id} lease={open} />
        </>
      ) : (
        <Empty>{page.error ?? (leases ? t.noLeases : t.loading)}</Empty>
      )}
    </Panel>
  );
}

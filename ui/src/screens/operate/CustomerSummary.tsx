import { List, Loaded, Money, Note, usePolled } from '../../kit';
import { MoneyFigures, useMoney } from '../../sections/home/Figures';
import type { Summary } from '../../sections/home/summary';
import { useHomeTexts } from '../../sections/home/texts';
import { useConsoleTexts } from './consoleTexts';
import { CONSOLE_PAUSE_MS } from './useReadiness';

/** What a customer has in all services, as on the customer's own Home page. */
export function CustomerSummary({ accountId }: { accountId: number }) {
  const home = useHomeTexts();
  const money = useMoney(accountId);
  const answer = usePolled<Summary>('private/home.get_customer_summary', { account_id: accountId }, CONSOLE_PAUSE_MS);
  return (
    <Loaded answer={answer}>
      {(summary) => (
        <>
          {summary.unavailable.length > 0 && (
            <Note>{home.unavailable(summary.unavailable.map(home.word).join(', '))}</Note>
          )}
          <MoneyFigures answer={money} />
          <Items summary={summary} />
        </>
      )}
    </Loaded>
  );
}

function Items({ summary }: { summary: Summary }) {
  const texts = useConsoleTexts();
  const { word } = useHomeTexts();
  const { items } = texts;
  const row = (what: string, detail: string, amount?: number, currency?: string) => ({
    what,
    detail,
    amount,
    currency,
  });
  const rows = [
    ...summary.attention.map((each) =>
      row(items.due, `${word(each.kind)} ${each.id ?? ''}`, each.amount, each.currency),
    ),
    ...summary.positions.map((each) =>
      row(
        `${items.position} ${each.instrument_name}`,
        `${each.lots} × ${each.average_price}`,
        each.result,
        each.currency,
      ),
    ),
    ...summary.leases.map((each) =>
      row(
        `${items.lease} ${each.lease_id}`,
        `${each.gpus} × ${each.model} · ${word(each.state)}`,
        each.held,
        each.currency,
      ),
    ),
    ...summary.jobs.map((each) => row(`${items.job} ${each.job_id}`, word(each.state))),
    ...summary.loans.map((each) =>
      row(`${items.loan} ${each.loan_id}`, `${word(each.role)} · ${word(each.state)}`, each.outstanding, each.currency),
    ),
    ...summary.units.map((each) => row(items.units, `${each.units} × ${each.symbol}`, each.value, each.currency)),
  ];
  return (
    <List
      title={texts.holdings}
      answer={{ value: rows }}
      rowKey={(_, index) => index}
      empty={texts.noHoldings}
      columns={[
        { key: 'what', head: texts.what, start: true, cell: ({ what }) => what },
        { key: 'detail', head: texts.detail, start: true, cell: ({ detail }) => detail },
        {
          key: 'amount',
          head: texts.amount,
          cell: ({ amount, currency }) => <Money value={amount} currency={currency} />,
        },
      ]}
    />
  );
}

import type { ReactNode } from 'react';
import { List, Time } from '../../kit';
import { money, percent, type Change, type Contribution } from './report';
import { useTexts, type Text } from './texts';

/** Each column's cell, by the key of its heading. */
export type Cells<T> = Partial<Record<Text, (row: T) => ReactNode>>;

interface ListingProps<T> {
  title: string;
  rows: T[];
  empty?: string;
  rowActions?: (row: T) => ReactNode;
}

export function Listing<T>({ rows, cells, empty, ...rest }: ListingProps<T> & { cells: Cells<T> }) {
  const texts = useTexts();
  const columns = Object.entries(cells).map(([key, cell], at) => ({
    key,
    head: texts[key as Text],
    cell,
    start: at === 0 || ['date', 'rule', 'reason'].includes(key) || undefined,
  }));
  return (
    <List
      answer={{ value: rows }}
      columns={columns}
      rowKey={(row) => JSON.stringify(row)}
      empty={empty ?? texts.none}
      {...rest}
    />
  );
}

function valueOf({ kind }: Change, value: string) {
  if (kind === 'scan_range') return percent(value);
  return kind === 'fund_contribution' || kind === 'stress_call' ? money(value) : value;
}

export function Changes({ more, ...rest }: ListingProps<Change> & { more?: Cells<Change> }) {
  const texts = useTexts();
  const cells: Cells<Change> = {
    change: (row) => `${texts[row.kind]} ${row.subject}`,
    account: (row) => row.account_id,
    before: (row) => valueOf(row, row.before),
    after: (row) => valueOf(row, row.after),
    reason: (row) => row.reason,
    extraMargin: (row) => row.extra_margin !== undefined && money(row.extra_margin),
    due: (row) => row.due !== undefined && <Time ms={row.due} />,
  };
  return <Listing {...rest} cells={{ ...cells, ...more }} />;
}

export function Contributions({ rows }: { rows: Contribution[] }) {
  const cells: Cells<Contribution> = {
    account: (row) => row.account_id,
    currency: (row) => row.currency,
    required: (row) => money(row.required),
    paid: (row) => <span className={row.paid < row.required ? 'down' : undefined}>{money(row.paid)}</span>,
  };
  return <Listing title={useTexts().fund_contribution} rows={rows} cells={cells} />;
}

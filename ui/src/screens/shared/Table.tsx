import type { ReactNode } from 'react';
import { Empty } from './Empty';
import css from './table.module.css';

export interface Column<Row> {
  key: string;
  head: string;
  cell: (row: Row) => ReactNode;
  /** Words stand left, figures right. */
  start?: boolean;
  /** Stays in sight where the table is wider than its place: for what can be done with a row. */
  sticky?: boolean;
  /** Left out where the table has little room. */
  spare?: boolean;
}

interface TableProps<Row> {
  label: string;
  columns: Column<Row>[];
  rows: Row[];
  rowKey: (row: Row, index: number) => string | number;
  /** Replaces a table without rows. */
  empty?: ReactNode;
  /** Whether texts wrap on a phone, so that they do not run under the actions. */
  wraps?: boolean;
}

/** A plain table of records. */
export function Table<Row>({ label, columns, rows, rowKey, empty, wraps }: TableProps<Row>) {
  if (empty && rows.length === 0) return <Empty>{empty}</Empty>;
  return (
    <div className={css.scroll} tabIndex={0} role="group" aria-label={label}>
      <table className={css.table} data-wraps={wraps}>
        <thead>
          <tr>
            {columns.map(({ key, head, start, sticky, spare }) => (
              <th key={key} scope="col" data-start={start} data-sticky={sticky} data-spare={spare}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={rowKey(row, index)}>
              {columns.map(({ key, cell, start, sticky, spare }) => (
                <td key={key} data-start={start} data-sticky={sticky} data-spare={spare}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

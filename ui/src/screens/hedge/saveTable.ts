import { save } from '../shared/save';

type Cell = string | number | null;

/** What a cell looks like in a file: text that a spreadsheet would take for a formula is kept from being one. */
function cellText(cell: Cell): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return String(Number(cell.toFixed(6)));
  const text = /^[=+\-@\t]/.test(cell) ? `'${cell}` : cell;
  return /[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Rows as CSV that spreadsheets open as it is: with the mark by which they know UTF-8. */
export const csvOf = (rows: Cell[][]): string =>
  `\uFEFF${rows.map((row) => row.map(cellText).join(',')).join('\r\n')}\r\n`;

/** Hands a table to the browser as a file to keep. */
export const saveTable = (name: string, rows: Cell[][]): void => save(name, csvOf(rows));

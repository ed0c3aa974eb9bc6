import { readDecimal, readWhole } from '../../format/readNumber';
import type { Need } from './plan';

export interface Loads {
  /** GPU-hours by month, each month once. */
  needs: Need[];
  /** Numbers of the lines, from 1, that hold no month with a number. */
  unread: number[];
}

const NAMES = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const SEPARATORS = ['\t', ';', ','];

/** The text of a file as spreadsheets save them: UTF-8, UTF-16 with its mark, or the Chinese encoding. */
export function decode(bytes: Uint8Array): string {
  const mark = `${bytes[0]?.toString(16)}${bytes[1]?.toString(16)}`;
  const marked = { fffe: 'utf-16le', feff: 'utf-16be' }[mark];
  if (marked) return new TextDecoder(marked).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('gb18030').decode(bytes);
  }
}

/** Months with GPU-hours out of a table: any order of columns, with or without a line of titles. */
export function readLoads(text: string): Loads {
  const hours = new Map<string, number>();
  const unread: number[] = [];
  const lines = text.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const separator = SEPARATORS.find((sign) => lines.some((line) => cellsOf(line, sign).length > 1)) ?? ',';
  const rows = lines.map((line) => cellsOf(line, separator));
  const firstRow = rows.findIndex((cells) => cells.some((cell) => readMonth(cell) !== null));
  const header = rows.slice(0, Math.max(0, firstRow)).findLast((cells) => cells.filter(Boolean).length > 1) ?? [];
  lines.forEach((line, at) => {
    const cells = rows[at]!;
    const monthAt = cells.findIndex((cell) => readMonth(cell) !== null);
    const month = readMonth(cells[monthAt] ?? '');
    const amount = month === null ? null : hoursOf(header, cells, monthAt, month);
    if (month !== null && amount !== null) hours.set(month, (hours.get(month) ?? 0) + amount);
    else if (line.trim() !== '' && at > 0) unread.push(at + 1);
  });
  const needs = [...hours].map(([month, sum]) => ({ month, hours: sum }));
  return { needs: needs.sort((a, b) => (a.month < b.month ? -1 : 1)), unread };
}

const GPU_HOURS = /(gpu|card)[\s_-]*(hours?|hrs?|h|stunden)\b|卡时|GPU\s*小时/i;
const HOURS = /hours?|\bhrs?\b|stunden|小时/i;
const GPUS = /^(number of |#\s*)?(gpus?|cards)([\s_-]*count)?$|卡数|GPU\s*数/i;
const MONEY = /price|cost|budget|rate|spend|preis|kosten|价|预算|成本|费|[$€£¥]|\b(usd|eur|cny)\b/i;

/**
 * A row's GPU-hours: from their column; else its GPUs times its hours, or times the whole month; else its only number. Null where
 * that would be a guess.
 */
function hoursOf(header: string[], cells: string[], monthAt: number, month: string): number | null {
  const isAmount = (column: number) => column !== monthAt && !MONEY.test(header[column] ?? '');
  const named = (name: RegExp) =>
    header.flatMap((title, column) => (isAmount(column) && name.test(title) ? [readHours(cells[column] ?? '')] : []));
  const only = (values: (number | null)[]) => (values.length === 1 ? values[0]! : null);
  const [direct, hours, gpus] = [named(GPU_HOURS), named(HOURS), named(GPUS)];
  if (direct.length > 0) return only(direct);
  if (gpus.length > 0) {
    const days = new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)), 0)).getUTCDate();
    const [count, each] = [only(gpus), hours.length > 0 ? only(hours) : days * 24];
    if (count === null || each === null) return null;
    // More hours than a month has are those of all GPUs together.
    return each > days * 24 ? each : count * each;
  }
  if (hours.length > 0) return only(hours);
  return only(cells.flatMap((cell, column) => (isAmount(column) ? (readHours(cell) ?? []) : [])));
}

const readHours = (cell: string): number | null => readWhole(cell) ?? readDecimal(cell);

/** Cells of a line; a separator within quotes is part of its cell. */
export function cellsOf(line: string, separator: string): string[] {
  const cells = [''];
  let quoted = false;
  for (const sign of line) {
    if (sign === '"') quoted = !quoted;
    else if (sign === separator && !quoted) cells.push('');
    else cells[cells.length - 1] += sign;
  }
  return cells.map((cell) => cell.trim());
}

/**
 * A month as YYYY-MM, or null: `2026-10`, `10/2026`, `2026年10月`, `Oct 2026`, `Oct-26`, and any of its days. Of `01/10/2026` and
 * `10/1/2026` alike the first of October is meant; where neither number is a 1 nor above 12, it could be two months.
 */
export function readMonth(cell: string): string | null {
  const name = /^(?:\d{1,2}[ -])?([a-z]{3})[a-z]*[ .'-]*(\d{4}|\d{2})$/i.exec(cell);
  if (name) return monthText(Number(name[2]), NAMES.indexOf(name[1]!.toLowerCase()) + 1);
  const yearFirst = /^(\d{4})[-/.年](\d{1,2})(?:月|[-/.]\d{1,2}|月\d{1,2}日)?$/.exec(cell);
  if (yearFirst) return monthText(Number(yearFirst[1]), Number(yearFirst[2]));
  const yearLast = /^(?:(\d{1,2})[-/.])?(\d{1,2})[-/.](\d{4})$/.exec(cell);
  if (!yearLast) return null;
  const [first, second, year] = [yearLast[1], yearLast[2], yearLast[3]].map(Number) as [number, number, number];
  if (Number.isNaN(first) || first === 1 || first > 12) return monthText(year, second);
  return second === 1 || second > 12 || first === second ? monthText(year, first) : null;
}

const monthText = (year: number, month: number): string | null =>
  month >= 1 && month <= 12 ? `${year < 100 ? 2000 + year : year}-${String(month).padStart(2, '0')}` : null;

import type { ReactNode } from 'react';
import { Badge, List, type Answer, type Tone } from '../../kit';
import { EntriesButton } from '../../screens/journal/EntriesButton';
import { useTranslated } from '../section';
import { TEXTS, type Word } from './texts';

/** The columns that hold words, which stand left. */
const WORDS: Word[] = [
  'state',
  'lease',
  'terms',
  'period',
  'cover',
  'purpose',
  'parties',
  'rating',
  'machines',
  'side',
  'ledger',
];
const TONES: Partial<Record<Word, Tone>> = {
  active: 'good',
  met: 'good',
  done: 'good',
  pro_rata: 'good',
  requested: 'info',
  offered: 'info',
  breached: 'warn',
  sequential: 'warn',
  recalled: 'warn',
  owing: 'bad',
  uncured: 'bad',
  defaulted: 'bad',
  enforced: 'bad',
  rejected: 'bad',
  recorded: 'good',
  waiting: 'info',
  refused: 'bad',
};

export const State = ({ of }: { of: Word }) => <Badge tone={TONES[of]}>{useTranslated(TEXTS)[of]}</Badge>;

interface ListingProps<Row> {
  title: Word;
  empty: Word;
  answer: Answer<Row[]>;
  /** Each column's cell, by its heading. */
  columns: Partial<Record<Word, (row: Row) => ReactNode>>;
  rowKey: (row: Row) => string | number;
  actions?: ReactNode;
  rowActions?: (row: Row) => ReactNode;
  /** The deal of a row, whose entries it opens. */
  deal?: (row: Row) => { kind: string; number: number };
}

/** A list whose texts are this section's words. */
export function Listing<Row>({ title, empty, columns, deal, rowActions, ...rest }: ListingProps<Row>) {
  const t = useTranslated(TEXTS);
  const named = (Object.entries(columns) as [Word, (row: Row) => ReactNode][]).map(([key, cell], at) => ({
    key,
    head: t[key],
    cell,
    start: at === 0 || WORDS.includes(key) || undefined,
  }));
  const withEntries =
    deal &&
    ((row: Row) => (
      <>
        <EntriesButton service="finance" {...deal(row)} />
        {rowActions?.(row)}
      </>
    ));
  return <List title={t[title]} empty={t[empty]} columns={named} rowActions={withEntries ?? rowActions} {...rest} />;
}

/** For a listing whose rows are deals of one kind. */
export const dealOf =
  (kind: string) =>
  ({ id }: { id: number }) => ({ kind, number: id });

export const byId = ({ id }: { id: number }) => id;

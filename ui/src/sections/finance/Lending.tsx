import { Ask, ServerText, Time, usePolled } from '../../kit';
import { useChallenges, type Challenge } from '../../screens/shared/useChallenges';
import { useSettings } from '../../services/context';
import { useVisitor } from '../useVisitor';
import { LedgerState, type LedgerRecord } from './Ledger';
import type { Loan } from './loan';
import { byId, Listing, State } from './parts';
import { PURPOSES } from './purposeTexts';
import type { Word } from './texts';
import { field, shareOf, useFinance, useMe } from './useFinance';

const LOAN_FIELDS = {
  model: field.text('H100'),
  gpus: field.whole(8),
  commitment: field.amount(50_000),
  rate: field.decimal(10),
  months: field.whole(36),
  runningCost: field.decimal(0.55),
  reserveMonths: field.whole(2),
  sweep: field.decimal(50),
  minCover: field.decimal(1.15),
  maxLtv: { ...field.decimal(), required: false },
  hedgeLots: field.whole(0),
  line: field.amount(0),
};

const termsOf = (typed: Record<keyof typeof LOAN_FIELDS, string>) => ({
  model: typed.model,
  gpus: Number(typed.gpus),
  commitment: Number(typed.commitment),
  rate: shareOf(typed.rate),
  months: Number(typed.months),
  running_cost: Number(typed.runningCost),
  reserve_months: Number(typed.reserveMonths),
  sweep_share: shareOf(typed.sweep),
  hedge_lots: Number(typed.hedgeLots),
  hedge_line: Number(typed.line),
  covenants: [
    { ratio: 'dscr', limit: Number(typed.minCover) },
    ...(typed.maxLtv ? [{ ratio: 'ltv', limit: shareOf(typed.maxLtv) }] : []),
    ...(Number(typed.hedgeLots) > 0 ? [{ ratio: 'hedge', limit: 1, first_month: 0 }] : []),
  ],
});

export function Loans() {
  const { t, money, percent, ask, send } = useFinance();
  const me = useMe();
  const hasTitles = !!usePolled<Title[]>('private/finance.get_titles').value?.length;
  return (
    <Listing
      title="allLoans"
      empty="noLoans"
      answer={usePolled<Loan[]>('private/finance.get_loans')}
      rowKey={byId}
      actions={
        hasTitles &&
        ask('borrow', LOAN_FIELDS, (typed) => send('request_loan', { terms: termsOf(typed) }), {
          primary: true,
        })
      }
      columns={{
        loan: ({ id }) => <a href={`#finance/loans/${id}`}>{`${t.loan} ${id}`}</a>,
        state: (loan) => <State of={loan.state} />,
        side: ({ borrower, lender }) => (borrower === me ? t.borrower : lender === me ? t.lender : '–'),
        machines: (loan) => `${loan.gpus} × ${loan.terms.model}${loan.simulated ? ` (${t.simulated})` : ''}`,
        commitment: ({ terms }) => money(terms.commitment),
        yearlyRate: ({ terms }) => percent(terms.rate),
        months: ({ terms }) => terms.months,
        outstanding: ({ loan, line }) => money(loan.outstanding + line.outstanding),
        arrears: ({ loan, line }) => money(loan.arrears + line.arrears),
      }}
    />
  );
}

interface Title {
  title_id: number;
  model: string;
  gpus: number;
  grade: string;
  simulated: boolean;
  loan_id?: number;
}

export function Titles() {
  const { t, api } = useFinance();
  const { roles } = useVisitor();
  const isProvider = roles.includes('provider');
  const records = usePolled<LedgerRecord[]>('private/finance.get_title_records').value ?? [];
  const challenges = useChallenges();
  const proofs =
    usePolled<{ title_id: number; challenge?: Challenge }[]>('private/finance.get_attested_titles').value ?? [];
  const challenge = ({ title_id, gpus }: Title) =>
    challenges.show(
      gpus,
      proofs.filter((each) => each.title_id === title_id),
    );
  const ledger = ({ title_id }: Title) => {
    const record = records.find(({ id }) => id === title_id);
    return record && <LedgerState record={record} />;
  };
  const retire = ({ title_id, loan_id }: Title) =>
    !loan_id && (
      <Ask
        small
        label={t.retire}
        description={t.aboutRetiring}
        onSubmit={() => api.call('private/finance.retire_title', { title_id })}
      />
    );
  const register = async () => {
    for (const statement of await api.call<object[]>('private/grid.get_title_statements', {})) {
      await api.call('private/finance.register_titles', statement);
    }
  };
  return (
    <Listing
      title="titles"
      empty="noTitles"
      answer={usePolled<Title[]>('private/finance.get_titles')}
      rowKey={(row) => row.title_id}
      actions={isProvider && <Ask small label={t.register} description={t.aboutTitles} onSubmit={register} />}
      columns={{
        id: (row) => row.title_id,
        gpus: (row) => `${row.gpus} × ${row.model}${row.simulated ? ` (${t.simulated})` : ''}`,
        grade: (row) => row.grade.toUpperCase(),
        pledged: ({ loan_id: id }) => id && <a href={`#finance/loans/${id}`}>{`${t.loan} ${id}`}</a>,
        ...(proofs.some((each) => each.challenge) && { challenge }),
        ...(records.length > 0 && { ledger }),
      }}
      rowActions={records.length > 0 && roles.includes('withdraw') ? retire : undefined}
    />
  );
}

interface Movement {
  id: number;
  purpose: string;
  document_id: number;
  from_account: number;
  to_account?: number;
  amount: number;
  time_s: number;
  state: Word;
  reason?: string;
}

export function Movements() {
  const { t, money } = useFinance();
  const { language } = useSettings();
  const me = useMe();
  const party = (account?: number) => (account === undefined ? t.held : account === me ? t.you : `${t.id} ${account}`);
  return (
    <Listing
      title="latest"
      empty="noMovements"
      answer={usePolled<Movement[]>('private/finance.get_movements')}
      rowKey={byId}
      columns={{
        time: (row) => <Time s={row.time_s} />,
        purpose: (row) => `${PURPOSES[row.purpose]?.[language] ?? row.purpose} (${t.id} ${row.document_id})`,
        parties: (row) => `${party(row.from_account)} → ${party(row.to_account)}`,
        state: (row) => (
          <>
            <State of={row.state} /> <ServerText text={row.reason} />
          </>
        ),
        amount: (row) => money(row.amount),
      }}
    />
  );
}

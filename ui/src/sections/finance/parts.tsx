import type { ReactNode } from 'react';
import { readDecimal, readWhole } from '../../format/readNumber';
import { useFormat } from '../../format/useFormat';
import { Form, RowButton } from '../../screens/access/parts';
import { useAction } from '../../screens/access/useAction';
import { requestId, usePolled } from '../../screens/compute/useGrid';
import { Empty } from '../../screens/shared/Empty';
import { Panel } from '../../screens/shared/Panel';
import { Table } from '../../screens/shared/Table';
import { useExchange } from '../../services/context';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import css from './finance.module.css';
import { TEXTS, type Word } from './texts';

interface Info {
  agent_id: number;
  currency: string;
}

/** What is typed into a form, by field. */
interface Typed {
  text: (name: Word) => string;
  /** Throws unless it is a number. */
  number: (name: Word) => number;
  /** The same for a price or ratio, in which `1.150` is no thousand. */
  decimal: (name: Word) => number;
  /** A percentage as a fraction. */
  share: (name: Word) => number;
}

/** The section's texts, formats and commands. */
export function useFinance() {
  const t = useTranslated(TEXTS);
  const format = useFormat();
  const { api } = useExchange();
  const { run, busy, fault } = useAction();
  const { roles } = useVisitor();
  const mayTrade = roles.includes('trade');
  const me = usePolled<{ account_id: number }>('private/finance.get_account', roles.length > 0 ? {} : null).value
    ?.account_id;

  const number = (name: Word, text: string, read = readWhole) => {
    const value = read(text) ?? readDecimal(text);
    if (value === null) throw new Error(`${t[name]} ${t.notNumber}`);
    return value;
  };

  /** Sends a command. The allowance first rises by what the command lets the service take, since other deals rely on the rest. */
  const send = async (method: string, params: object, cost = 0) => {
    const { agent_id, currency } = await api.call<Info>('public/finance.get_info', {});
    const allow = async (change: number) => {
      if (change === 0) return;
      const holds = await api.call<(Info & { allowance: number })[]>('private/calx.get_holds', {});
      const now = holds.find((hold) => hold.agent_id === agent_id && hold.currency === currency)?.allowance ?? 0;
      await api.call('private/calx.set_allowance', {
        agent_id,
        currency,
        amount: Math.max(0, Number((now + change).toFixed(6))),
      });
    };
    await allow(Math.ceil(cost));
    // The service may read the new allowance later than the gateway did.
    for (let tries = 0; cost > 0 && tries < 20; tries++) {
      if ((await api.call<{ allowance: number }>('private/finance.get_account', {})).allowance >= cost) break;
      await new Promise((resolve) => setTimeout(resolve, 250));
    }
    await api
      .call(`private/finance.${method}`, { request_id: requestId(), ...params })
      .catch(async (failure: unknown) => {
        await allow(-Math.ceil(cost));
        throw failure;
      });
  };

  return {
    t,
    format,
    api,
    me,
    send,
    fault,
    money: (value?: number) => format.decimal(value ?? null, 2),
    percent: (share: number) => `${format.decimal(100 * share, 2)} %`,
    /** A row's button, which asks before it acts. */
    button: (word: Word, action: () => Promise<unknown>) =>
      mayTrade && <RowButton text={t[word]} confirm={`${t[word]}?`} onClick={() => run(action)} />,
    /** A row's button that asks for a number. */
    asking: (word: Word, field: Word, proposal: number, action: (value: number) => Promise<unknown>) =>
      mayTrade && (
        <RowButton
          text={t[word]}
          onClick={() => {
            const text = window.prompt(`${t[word]}: ${t[field]}`, String(proposal));
            return text !== null && run(async () => action(number(field, text)));
          }}
        />
      ),
    /** A form. A field's value is its default, or the list of its choices. */
    form: (
      submit: Word,
      fields: Partial<Record<Word, string | string[]>>,
      action: (typed: Typed) => Promise<unknown>,
    ) =>
      mayTrade && (
        <Form
          submit={t[submit]}
          busy={busy}
          fields={(Object.entries(fields) as [Word, string | string[]][]).map(([name, value]) => ({
            name,
            label: t[name],
            ...(Array.isArray(value)
              ? { options: Object.fromEntries(value.map((each) => [each, each])) }
              : { defaultValue: value }),
          }))}
          onSubmit={(values) =>
            run(async () =>
              action({
                text: (name) => values[name].trim(),
                number: (name) => number(name, values[name]),
                decimal: (name) => number(name, values[name], readDecimal),
                share: (name) => Number((number(name, values[name], readDecimal) / 100).toFixed(6)),
              }),
            )
          }
        />
      ),
  };
}

interface ListProps<Row> {
  title: Word;
  answer: { value?: Row[]; error?: string };
  columns: Partial<Record<Word, (row: Row) => ReactNode>>;
  actions?: (row: Row) => ReactNode;
  children?: ReactNode;
}

/** A panel with a table, and forms below it. */
export function List<Row>({ title, answer, columns, actions, children }: ListProps<Row>) {
  const t = useTranslated(TEXTS);
  const rows = answer.value ?? [];
  const named = (Object.entries(columns) as [Word, (row: Row) => ReactNode][]).map(([key, cell], at) => ({
    key,
    head: t[key],
    cell,
    start: at === 0,
  }));
  return (
    <Panel title={t[title]}>
      {rows.length > 0 ? (
        <Table
          label={t[title]}
          rows={rows}
          rowKey={(row) => String(rows.indexOf(row))}
          columns={actions ? [...named, { key: 'actions', head: '', cell: actions, sticky: true }] : named}
        />
      ) : (
        <Empty>{answer.error ?? (answer.value ? t.none : t.loading)}</Empty>
      )}
      {children && <div className={css.body}>{children}</div>}
    </Panel>
  );
}

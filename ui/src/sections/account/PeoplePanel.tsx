import { readDecimal } from '../../format/readNumber';
import { useFormat } from '../../format/useFormat';
import css from '../../screens/access/access.module.css';
import { Form, RowButton } from '../../screens/access/parts';
import { useTexts } from '../../screens/access/texts';
import { useAction } from '../../screens/access/useAction';
import { usePolled } from '../../screens/compute/useGrid';
import { Panel } from '../../screens/shared/Panel';
import { Table, type Column } from '../../screens/shared/Table';
import { useExchange, useSettings } from '../../services/context';
import { useVisitor } from '../useVisitor';
import { useAccountTexts } from './texts';

type Role = 'admin' | 'trader' | 'member' | 'viewer' | 'provider';
const CHOICES: Role[][] = [['member'], ['viewer'], ['trader'], ['provider'], ['admin'], ['admin', 'provider']];

interface Person {
  user_id?: number;
  username: string;
  roles: Role[];
  method: 'invited' | 'password' | 'oidc';
}

interface Team {
  user_id: number;
  admin: boolean;
  invites: boolean;
  people: Person[];
}

interface Budget {
  user_id: number;
  budget?: number;
  billed: number;
  held: number;
}

/** The account's people with their budgets, which an admin changes. */
export function PeoplePanel() {
  const texts = useAccountTexts();
  const words = useTexts();
  const format = useFormat();
  const { language } = useSettings();
  const { api } = useExchange();
  const { run, busy, fault } = useAction();
  const hasGrid = useVisitor().services?.grid !== undefined;
  const { value: team, error } = usePolled<Team>('private/identity.get_team');
  const budgets = usePolled<Budget[]>('private/grid.get_budgets', hasGrid ? {} : null).value;

  const budgetOf = (person: Person) => budgets?.find((each) => each.user_id === person.user_id);
  const act = (method: string, params: object) => run(() => api.call(`private/identity.${method}`, params));
  const named = (roles: Role[]) => roles.map((role) => words[role]).join(' + ');
  const choices = (more: Role[][]) =>
    Object.fromEntries([...CHOICES, ...more].map((each) => [each.join(), named(each)]));
  const isOther = ({ user_id }: Person) => !!team?.admin && user_id !== team.user_id;

  const setBudget = (person: Person) => {
    const typed = window.prompt(texts.askBudget, String(budgetOf(person)?.budget ?? ''))?.trim();
    const amount = typed ? readDecimal(typed) : undefined;
    if (amount === null) window.alert(texts.badBudget);
    else if (typed !== undefined) void act('set_colleague_budget', { user_id: person.user_id, amount });
  };
  const role = (person: Person) =>
    isOther(person) && person.user_id ? (
      <select
        aria-label={words.role}
        value={person.roles.join()}
        onChange={({ target }) =>
          void act('set_colleague_roles', { user_id: person.user_id, roles: target.value.split(',') })
        }
      >
        {Object.entries(choices([person.roles])).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    ) : (
      named(person.roles)
    );
  const remove = ({ user_id, username }: Person) =>
    user_id ? act('remove_colleague', { user_id }) : act('withdraw_invitation', { email: username });
  const spent = (budget?: Budget) => format.money(budget ? budget.billed + budget.held : null);

  const columns: Column<Person>[] = [
    { key: 'name', head: words.username, start: true, cell: (person) => person.username },
    { key: 'role', head: words.role, start: true, cell: role },
    { key: 'method', head: words.method, start: true, cell: (person) => words[person.method] },
    { key: 'budget', head: texts.budget, cell: (person) => format.money(budgetOf(person)?.budget ?? null) },
    { key: 'spent', head: texts.spent, cell: (person) => spent(budgetOf(person)) },
    {
      key: 'act',
      head: words.actions,
      cell: (person) => (
        <>
          {team?.admin && hasGrid && person.user_id && (
            <RowButton text={texts.setBudget} onClick={() => setBudget(person)} />
          )}
          {isOther(person) && (
            <RowButton text={words.remove} confirm={texts.confirmRemove} onClick={() => remove(person)} />
          )}
        </>
      ),
    },
  ];
  return (
    <Panel title={texts.people}>
      <Table
        label={texts.people}
        columns={columns}
        rows={team?.people ?? []}
        rowKey={(person) => `${person.user_id} ${person.username}`}
      />
      <p className={css.note}>{error ?? texts.roles}</p>
      {team?.admin && team.invites && (
        <Form
          fields={[
            { name: 'email', label: texts.email, type: 'email', maxLength: 140 },
            { name: 'role', label: words.role, options: choices([]) },
          ]}
          submit={words.invite}
          busy={busy}
          onSubmit={(values) =>
            act('invite_colleague', { email: values.email, roles: values.role.split(','), language })
          }
        />
      )}
      {fault}
    </Panel>
  );
}

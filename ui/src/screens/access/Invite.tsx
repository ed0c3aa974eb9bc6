import { Ask, type FieldProps } from '../../kit';
import css from './access.module.css';
import { useInvitationTexts } from './invitationTexts';
import { useRoleNames, type Role } from './roles';
import { useTexts } from './texts';

interface InviteProps<Name extends string> {
  /** The field that names the person, and any further ones. */
  fields: [FieldProps<Name>, ...FieldProps<Name>[]];
  choices: Role[][];
  /** The roles of those who are already there or invited. */
  present: Role[];
  onInvite: (values: Record<Name, string>, roles: Role[]) => Promise<unknown>;
}

/** The invitation form of operators and admins. It proposes an admin for an account that has none. */
export function Invite<Name extends string>({ fields, choices, present, onInvite }: InviteProps<Name>) {
  const words = useTexts();
  const texts = useInvitationTexts();
  const { optionsOf } = useRoleNames();
  const [person, ...others] = fields;
  const needsAdmin = choices.flat().includes('admin') && !present.includes('admin');
  const role: FieldProps<'role'> = {
    name: 'role',
    label: words.role,
    options: optionsOf(choices),
    ...(needsAdmin && { defaultValue: 'admin', hint: texts.noAdmin }),
  };
  return (
    <Ask<Name | 'role'>
      small
      primary
      label={words.invite}
      fields={[person, role, ...others]}
      onSubmit={(values) => onInvite(values, values.role.split(',') as Role[])}
    >
      <RoleGuide choices={choices} />
    </Ask>
  );
}

/** What each of the offered roles may do. */
export function RoleGuide({ choices }: { choices: Role[][] }) {
  const words = useTexts();
  const texts = useInvitationTexts();
  return (
    <dl className={css.roles}>
      {[...new Set(choices.flat())].map((role) => (
        <div key={role}>
          <dt>{words[role]}</dt>
          <dd>{texts.roles[role]}</dd>
        </div>
      ))}
    </dl>
  );
}

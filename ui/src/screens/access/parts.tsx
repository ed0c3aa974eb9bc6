import type { FormEvent, InputHTMLAttributes } from 'react';
import { useFormat } from '../../format/useFormat';
import button from '../shared/button.module.css';
import css from './access.module.css';
import { useTexts } from './texts';

type Field<Name> = InputHTMLAttributes<HTMLInputElement> & {
  name: Name;
  label: string;
  /** Makes it a choice: labels by value. */
  options?: Record<string, string>;
};

interface FormProps<Name extends string> {
  fields: Field<Name>[];
  submit: string;
  busy: boolean;
  /** The form is cleared if this resolves to true. */
  onSubmit: (values: Record<Name, string>) => Promise<boolean>;
}

/** Fields are required unless they say otherwise. */
export function Form<Name extends string>({ fields, submit, busy, onSubmit }: FormProps<Name>) {
  const send = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = event.currentTarget;
    if (await onSubmit(Object.fromEntries(new FormData(form)) as Record<Name, string>)) form.reset();
  };
  return (
    <form className={css.form} aria-label={submit} onSubmit={(event) => void send(event)}>
      {fields.map(({ label, options, ...input }) => (
        <label key={input.name}>
          {label}
          {options ? (
            <select name={input.name}>
              {Object.entries(options).map(([value, text]) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
          ) : (
            <input required spellCheck={false} autoComplete="off" {...input} />
          )}
        </label>
      ))}
      <button type="submit" className={button.primary} disabled={busy}>
        {submit}
      </button>
    </form>
  );
}

/** A button in a table's row. With `confirm` it asks first. */
export const RowButton = ({ text, confirm, onClick }: { text: string; confirm?: string; onClick: () => unknown }) => (
  <>
    {' '}
    <button
      type="button"
      className={`${button.plain} ${button.small}`}
      onClick={() => void ((!confirm || window.confirm(confirm)) && onClick())}
    >
      {text}
    </button>
  </>
);

/** Secrets that the venue shows only once. */
export function ShownOnce({ values }: { values: string[] }) {
  const texts = useTexts();
  if (values.length === 0) return null;
  return (
    <p className={css.note} role="status">
      {texts.shownOnce}
      {values.map((value) => (
        <code key={value}>{value}</code>
      ))}
    </p>
  );
}

export function Time({ ms }: { ms: number }) {
  const format = useFormat();
  return `${format.day(ms)} ${format.minute(ms)} UTC`;
}

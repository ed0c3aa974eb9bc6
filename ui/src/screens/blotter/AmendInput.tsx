import type { KeyboardEvent } from 'react';
import css from './cells.module.css';

interface AmendInputProps {
  label: string;
  name: string;
  value: string;
  first?: boolean;
  onChange: (value: string) => void;
  onSave: () => void;
  onStop: () => void;
}

/** A figure of an order while it is changed in the list: Enter sends, Escape leaves it. */
export function AmendInput({ label, name, value, first, onChange, onSave, onStop }: AmendInputProps) {
  const onKeyDown = (event: KeyboardEvent) => {
    // An input method uses these keys to accept or drop its own text.
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter') onSave();
    if (event.key === 'Escape') onStop();
  };
  return (
    <input
      className={css.amend}
      name={name}
      aria-label={label}
      inputMode="decimal"
      autoComplete="off"
      autoFocus={first}
      value={value}
      onFocus={(event) => event.target.select()}
      onChange={(event) => onChange(event.target.value)}
      onKeyDown={onKeyDown}
    />
  );
}

import type { ComponentProps, ReactNode } from 'react';
import button from '../../screens/shared/button.module.css';
import css from './compliance.module.css';

export const Button = ({ primary, ...rest }: ComponentProps<'button'> & { primary?: boolean }) => (
  <button type="button" className={primary ? button.primary : button.plain} {...rest} />
);

export const Failure = ({ text }: { text?: string }) =>
  text ? (
    <p role="alert" className={css.failure}>
      {text}
    </p>
  ) : null;

export const Labelled = ({ label, wide, children }: { label: string; wide?: boolean; children: ReactNode }) => (
  <label className={css.field} data-wide={wide}>
    <span>{label}</span>
    {children}
  </label>
);

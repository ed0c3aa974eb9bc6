import type { ComponentProps } from 'react';
import css from '../screens/shared/button.module.css';

export interface Look {
  primary?: boolean;
  /** For a table's row or a panel's head. */
  small?: boolean;
}

const classOf = ({ primary, small }: Look) => `${primary ? css.primary : css.plain} ${small ? css.small : ''}`;

export const Button = ({ primary, small, ...rest }: ComponentProps<'button'> & Look) => (
  <button type="button" className={classOf({ primary, small })} {...rest} />
);

export const LinkButton = ({ primary, small, ...rest }: ComponentProps<'a'> & Look) => (
  <a className={classOf({ primary, small })} {...rest} />
);

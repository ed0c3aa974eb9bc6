import css from './values.module.css';

/** Why something failed; nothing without a text. */
export const Failure = ({ text }: { text?: string }) =>
  text ? (
    <p role="alert" className={css.failure}>
      {text}
    </p>
  ) : null;

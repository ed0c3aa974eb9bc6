import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { lostAnswers } from '../services/rpc/lostAnswers';
import css from './values.module.css';

/** For a form that waits for its command: says that the result is unknown while the page asks about a lost answer. */
export function Resolving() {
  const { t } = useTranslation();
  const isResolving = useStore(lostAnswers, (state) => state.resolving > 0);
  if (!isResolving) return null;
  return (
    <p role="status" className={css.failure}>
      {t('lost.resolving')}
    </p>
  );
}

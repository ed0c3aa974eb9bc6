import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import button from '../shared/button.module.css';
import css from './notices.module.css';
import { dismiss, notices } from './noticesStore';

/** The corner where messages appear; it is read out, unlike prices. */
export function Notices() {
  const { t } = useTranslation();
  const list = useStore(notices, (state) => state.list);
  return (
    <div className={css.corner} role="status" aria-label={t('notices.title')}>
      {list.map(({ id, text, tone, onCancel }) => (
        <div key={id} className={css.notice} data-tone={tone}>
          <span>{text}</span>
          {onCancel ? (
            <button type="button" className={button.plain} data-testid="cancel-waiting" onClick={onCancel}>
              {t('ticket.opening.cancel')}
            </button>
          ) : (
            <button type="button" className={css.dismiss} aria-label={t('notices.dismiss')} onClick={() => dismiss(id)}>
              ×
            </button>
          )}
        </div>
      ))}
    </div>
  );
}

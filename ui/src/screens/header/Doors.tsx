import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useExchange } from '../../services/context';
import { door, DOORS } from '../../services/door/door';
import css from './doors.module.css';

/** The switch between the page's doors. That to a market maker is there where one can be shown. */
export function Doors() {
  const { t } = useTranslation();
  const open = useStore(door, (state) => state.open);
  const hasMaker = useStore(
    useExchange().venue.store,
    ({ maker }) => !!maker && (maker.demo || maker.pages.length > 0),
  );
  return (
    <nav className={css.doors} aria-label={t('doors.label')}>
      {DOORS.filter((name) => name !== 'maker' || hasMaker || name === open).map((name) => (
        <a key={name} href={`#${name}`} aria-current={name === open ? 'page' : undefined} data-testid={`door-${name}`}>
          {t(`doors.${name}`)}
        </a>
      ))}
    </nav>
  );
}

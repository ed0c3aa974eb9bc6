import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { isListed, obstacleOf, SECTIONS } from '../../sections/registry';
import { useVisitor } from '../../sections/useVisitor';
import { useSettings } from '../../services/context';
import { door } from '../../services/door/door';
import css from './doors.module.css';

/** The navigation: the sections that this visitor can use at this venue, and the open one. */
export function Doors() {
  const { t } = useTranslation();
  const { language } = useSettings();
  const open = useStore(door, (state) => state.open);
  const visitor = useVisitor();
  const shown = [...SECTIONS].filter(
    ([name, section]) => isListed(section, visitor) || (name === open && obstacleOf(section, visitor) === null),
  );
  return (
    <nav className={css.doors} aria-label={t('sections.label')}>
      {shown.map(([name, { title }]) => (
        <a key={name} href={`#${name}`} aria-current={name === open ? 'page' : undefined} data-testid={`door-${name}`}>
          {title[language]}
        </a>
      ))}
    </nav>
  );
}

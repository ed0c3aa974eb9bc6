import { Empty } from '../screens/shared/Empty';
import { Panel } from '../screens/shared/Panel';
import type { VenueDesk } from './desk';
import css from './maker.module.css';
import { useTexts } from './useTexts';

/** What the maker has printed, the newest first, with times in UTC. */
export function LogPanel({ notices }: Pick<VenueDesk, 'notices'>) {
  const { texts } = useTexts();
  return (
    <Panel title={texts.notices} about={texts.about.log}>
      {notices.length === 0 ? (
        <Empty>{texts.noNotices}</Empty>
      ) : (
        <ul className={css.list} tabIndex={0} lang="en">
          {notices.map(({ timeMs, text }, i) => (
            <li key={i}>
              <span className="muted">{new Date(timeMs).toISOString().slice(11, 19)}</span> {text}
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}

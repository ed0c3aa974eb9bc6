import { useState, type ReactNode } from 'react';
import { Empty } from '../screens/shared/Empty';
import { Segmented } from '../screens/shared/Segmented';
import { DeskPanels } from './DeskPanels';
import type { WatchersFill } from './following';
import type { MakerLine } from './line';
import { LogPanel } from './LogPanel';
import css from './maker.module.css';
import { ParametersPanel } from './ParametersPanel';
import { useDesks } from './useDesks';
import { useTexts } from './useTexts';

const STALE_MS = 3_000;

interface ViewProps {
  line: MakerLine;
  onWrongToken?: () => void;
  /** What to say while the maker has never answered. */
  unreached?: string;
  /** Why parameters cannot be changed, if so. */
  locked?: string;
  /** What the person has traded at the maker's venue. */
  watchers?: WatchersFill[];
  /** Stands beside the maker's state. */
  children: ReactNode;
}

/** All of a maker for its trader, on its own page and in the exchange's. */
export function MakerView({ line, onWrongToken, unreached, locked, watchers, children }: ViewProps) {
  const { texts, word } = useTexts();
  const { desks, lost, change } = useDesks(line, onWrongToken);
  const [venue, setVenue] = useState('');
  const shown = desks.find((each) => each.venue === venue) ?? desks[0];
  const old = lost || (!!shown?.desk && shown.ageMs > STALE_MS);
  const trouble = shown ? (lost ? texts.lost : texts.stale) : (unreached ?? texts.silent);
  return (
    <main id="main" className={css.main}>
      <div className={css.state}>
        {old ? (
          <span role="alert" className={css.warning}>
            {trouble}
          </span>
        ) : (
          <b>{word(shown?.state ?? 'reads')}</b>
        )}
        {shown && desks.length > 1 && (
          <Segmented
            label={texts.venue}
            value={shown.venue}
            options={desks.map((each) => ({ value: each.venue, text: each.venue }))}
            onChange={setVenue}
          />
        )}
        {children}
      </div>
      {shown && (
        <div key={shown.venue} className={css.page}>
          <div className={css.panels} data-old={old}>
            {shown.desk ? (
              <DeskPanels desk={shown.desk} venue={shown} watchers={watchers} />
            ) : (
              <Empty>{texts.waiting}</Empty>
            )}
          </div>
          <div className={css.side}>
            <ParametersPanel
              parameters={shown.parameters}
              locked={locked}
              onChange={(changes) => change(shown.venue, changes)}
            />
            <LogPanel notices={shown.notices} />
          </div>
        </div>
      )}
    </main>
  );
}

import { useState } from 'react';
import type { Desk, VenueDesk } from './desk';
import { DutiesPanel } from './DutiesPanel';
import { ExpiriesPanel } from './ExpiriesPanel';
import { GridPanel } from './GridPanel';
import { LimitsPanel } from './LimitsPanel';
import { ProfitPanel } from './ProfitPanel';
import { SmilePanel } from './SmilePanel';
import { StrikesPanel } from './StrikesPanel';
import css from './maker.module.css';
import { useTexts } from './useTexts';

/** All that one picture tells, with what restrains the maker on top. */
export function DeskPanels({ desk, venue }: { desk: Desk; venue: VenueDesk }) {
  const { texts, word } = useTexts();
  const [name, setName] = useState('');
  // The nearest month may be so close to its end that it has no smile left.
  const month =
    desk.months.find((each) => each.name === name) ??
    desk.months.find((each) => each.options.some(({ marked }) => marked !== null)) ??
    desk.months[0];
  const flags = [
    ...desk.limits.filter(({ broken }) => broken).map((limit) => `${texts.broken}: ${word(limit.name)}`),
    ...desk.rules.map((rule) => `${texts.rule}: ${rule}`),
    ...desk.events.map((event) => `${texts.event}: ${event}`),
    ...desk.proposals.map(
      (it) => `${texts.proposal} (${word(it.greek)}): ${word(it.side)} ${it.lots} ${it.option} @ ${it.price}`,
    ),
  ];
  return (
    <>
      <ul className={css.flags}>
        {flags.map((flag) => (
          <li key={flag} className={css.warning}>
            {flag}
          </li>
        ))}
      </ul>
      {month && (
        <>
          <ExpiriesPanel months={desk.months} chosen={month} onChoose={setName} />
          <SmilePanel month={month} />
          <StrikesPanel month={month} />
        </>
      )}
      <LimitsPanel gauges={desk.limits.filter((gauge) => !venue.untold.includes(gauge.name))} />
      <GridPanel cells={desk.grid} />
      <DutiesPanel duties={venue.duties} />
      <ProfitPanel today={desk.today} days={venue.days} />
    </>
  );
}

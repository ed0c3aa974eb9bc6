import { Body, Code } from '../../kit';
import css from './operator.module.css';
import { useSetupTexts } from './setupTexts';
import type { Check } from './useReadiness';

/** A check's lines for `venue.conf` and its command. */
export function Remedy({ check: { setting, command } }: { check: Check }) {
  const texts = useSetupTexts();
  if (!setting && !command) return null;
  return (
    <details className={css.commands}>
      <summary>{texts.byCommand}</summary>
      <Body>
        {setting && <span className="muted">{texts.setting}</span>}
        {setting && <Code>{setting}</Code>}
        {command && <span className="muted">{command.startsWith('calx up') ? texts.restart : texts.command}</span>}
        {command && <Code>{command}</Code>}
      </Body>
    </details>
  );
}

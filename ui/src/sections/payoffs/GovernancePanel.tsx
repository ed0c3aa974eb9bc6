import { Panel } from '../../screens/shared/Panel';
import { useTranslated } from '../section';
import css from './payoffs.module.css';
import { TEXTS } from './texts';
import { usePolled } from './usePolled';

interface Governance {
  rules?: { quorum: number; time_lock_ms: number } | null;
  changes: {
    proposal_id: number;
    command: string;
    approvals: number;
    quorum: number;
    executable_from?: number | null;
  }[];
}

/** The changes that operators have proposed, before they take effect. */
export function GovernancePanel() {
  const texts = useTranslated(TEXTS);
  const governance = usePolled<Governance>('public/contracts.get_governance', null, 10_000);
  if (governance === null) return null;
  const { rules, changes } = governance;
  return (
    <Panel title={texts.governance}>
      <p className={css.row}>{rules ? texts.rules(rules.quorum, rules.time_lock_ms / 3_600_000) : texts.noRules}</p>
      {changes.map((change) => (
        <p key={change.proposal_id} className={css.row}>
          <strong>
            {change.approvals}/{change.quorum} {texts.approvals}
            {change.executable_from ? ` · ${texts.from} ${new Date(change.executable_from).toISOString()}` : ''}
          </strong>
          {change.command}
        </p>
      ))}
    </Panel>
  );
}

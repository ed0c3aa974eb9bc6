import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { save, timeOf, useCall, usePolled, type Dispute } from './api';
import css from './compliance.module.css';
import { Button, Failure, Labelled } from './parts';
import { useTexts } from './texts';

const NEXT = {
  opened: ['answered'],
  answered: ['mediated', 'decided'],
  mediated: ['decided'],
  decided: ['closed'],
  closed: [],
} as const;
const REMEDIES = ['none', 'bust', 'adjust', 'payment'];

export function DisputesTab({ decides }: { decides: boolean }) {
  const texts = useTexts();
  const { data, error } = usePolled<Dispute[]>('get_disputes', {}, 2000);
  return (
    <Panel title={texts.disputes}>
      <Failure text={error} />
      <div className={css.body}>
        {data?.length === 0 && <p className="muted">{texts.none}</p>}
        {data?.map((each) => (
          <DisputeCard key={each.dispute_id} dispute={each} decides={decides} />
        ))}
      </div>
    </Panel>
  );
}

function DisputeCard({ dispute, decides }: { dispute: Dispute; decides: boolean }) {
  const texts = useTexts();
  const { call, error } = useCall();
  const [text, setText] = useState('');
  const [remedy, setRemedy] = useState('none');
  const { dispute_id, state } = dispute;
  const saveEvidence = () =>
    call('get_dispute_evidence', { dispute_id }, (proofs) =>
      save(`dispute-${dispute_id}.json`, JSON.stringify(proofs, null, 2)),
    );
  return (
    <article className={css.alert}>
      <h3>
        {dispute.kind} {dispute.id} · {texts[state === 'opened' ? 'filed' : state]}{' '}
        <span className={dispute.overdue ? 'down' : 'muted'}>
          {texts.account} {dispute.account_id}
          {state !== 'closed' && ` · ${texts.due} ${timeOf(dispute.due_ms)}`} {dispute.overdue && texts.overdue}
        </span>
      </h3>
      {dispute.steps.map((step, at) => (
        <p key={at}>
          <span className="muted">
            {timeOf(step.time_ms)} {step.step}
          </span>{' '}
          {step.text}
        </p>
      ))}
      <div className={css.row}>
        <Button onClick={saveEvidence}>↓ {texts.evidence}</Button>
        {decides && state !== 'closed' && (
          <Labelled label={texts.note} wide>
            <input value={text} maxLength={4000} onChange={(event) => setText(event.target.value)} />
          </Labelled>
        )}
        {decides && (state === 'answered' || state === 'mediated') && (
          <Labelled label={texts.remedy}>
            <select value={remedy} onChange={(event) => setRemedy(event.target.value)}>
              {REMEDIES.map((each) => (
                <option key={each}>{each}</option>
              ))}
            </select>
          </Labelled>
        )}
        {decides &&
          NEXT[state].map((next) => (
            <Button
              key={next}
              disabled={!text}
              onClick={() => call('advance_dispute', { dispute_id, state: next, text, remedy }, () => setText(''))}
            >
              → {texts[next]}
            </Button>
          ))}
      </div>
      <Failure text={error} />
    </article>
  );
}

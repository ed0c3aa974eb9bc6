import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { Table } from '../../screens/shared/Table';
import { timeOf, useCall, usePolled, type Alert } from './api';
import css from './compliance.module.css';
import { Button, Failure, Labelled } from './parts';
import { useTexts } from './texts';

interface Trial {
  alerts: number;
  hits: { date: string; group_id: number; instrument_name: string }[];
}

const SLOW_MS = 10_000;

export function RulesTab({ decides }: { decides: boolean }) {
  const texts = useTexts();
  const rules = usePolled<{ name: string; expression: string }[]>('get_rules');
  const unusual = usePolled<{ group_id: number; score: number; reason: string }[]>('get_anomalies', {}, SLOW_MS);
  const market = usePolled<Alert[]>('get_market_alerts', {}, SLOW_MS);
  const { call, error } = useCall();
  return (
    <>
      <Panel title={texts.rules}>
        <Failure text={rules.error ?? error} />
        <div className={css.body}>
          {decides && <NewRule />}
          {rules.data?.map(({ name, expression }) => (
            <div key={name} className={css.row}>
              <strong>{name}</strong> <code>{expression}</code>
              {decides && <Button onClick={() => call('set_rule', { name, expression: '' })}>{texts.disarm}</Button>}
            </div>
          ))}
        </div>
      </Panel>
      <Panel title={texts.anomalies}>
        <Failure text={unusual.error} />
        <Table
          label={texts.anomalies}
          rows={unusual.data ?? []}
          rowKey={(row) => String(row.group_id)}
          columns={[
            { key: 'group', head: texts.group, cell: (row) => row.group_id, start: true },
            { key: 'score', head: texts.score, cell: (row) => row.score.toFixed(2) },
            { key: 'reason', head: texts.reason, cell: (row) => row.reason, start: true },
          ]}
        />
      </Panel>
      <Panel title={texts.marketAlerts}>
        <div className={css.body}>
          {market.data?.length === 0 && <p className="muted">{texts.none}</p>}
          {market.data?.map((alert, at) => (
            <p key={at}>
              <span className="muted">
                {timeOf(alert.time_ms)} {alert.instrument_name}
              </span>{' '}
              {alert.summary}
            </p>
          ))}
        </div>
      </Panel>
    </>
  );
}

/** A rule can be armed only as it was tried. */
function NewRule() {
  const texts = useTexts();
  const { call, error } = useCall();
  const [name, setName] = useState('');
  const [expression, setExpression] = useState("phase == 'closing' && lots > 100");
  const [days, setDays] = useState(1);
  const [tried, setTried] = useState<Trial & { expression: string }>();
  const trial = tried?.expression === expression ? tried : undefined;
  return (
    <>
      <Labelled label={texts.expression}>
        <input
          value={expression}
          maxLength={1000}
          spellCheck={false}
          onChange={(event) => setExpression(event.target.value)}
        />
      </Labelled>
      <div className={css.row}>
        <Labelled label={texts.days}>
          <input
            type="number"
            min={1}
            max={30}
            value={days}
            onChange={(event) => setDays(Number(event.target.value))}
          />
        </Labelled>
        <Button
          onClick={() => call<Trial>('try_rule', { expression, days }, (result) => setTried({ ...result, expression }))}
        >
          {texts.tryRule}
        </Button>
        <Labelled label={texts.name} wide>
          <input value={name} maxLength={40} onChange={(event) => setName(event.target.value)} />
        </Labelled>
        <Button
          primary={!!trial && !!name}
          disabled={!trial || !name}
          onClick={() => call('set_rule', { name, expression })}
        >
          {texts.arm}
        </Button>
      </div>
      <Failure text={error} />
      {trial && (
        <output>
          {texts.wouldAlert}: {trial.alerts}
          {trial.hits.slice(0, 10).map((hit, at) => (
            <p key={at} className="muted">
              {hit.date} · {texts.group} {hit.group_id} · {hit.instrument_name}
            </p>
          ))}
        </output>
      )}
    </>
  );
}

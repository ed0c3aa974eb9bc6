import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { save, useCall } from '../compliance/api';
import css from '../compliance/compliance.module.css';
import { DisputesTab } from '../compliance/DisputesTab';
import { Button, Failure, Labelled } from '../compliance/parts';
import { useTranslated } from '../section';
import { ApplicationPanel } from './ApplicationPanel';

const KINDS = ['trade', 'order', 'delivery', 'hold'] as const;
const TEXTS = {
  en: {
    title: 'Receipts',
    kind: 'Of a',
    id: 'Id',
    trade: 'trade',
    order: 'order',
    delivery: 'delivery',
    hold: 'hold for metered hours',
    get: 'Get receipts',
    entry: 'Receipt',
    verify: 'Verify a receipt offline with',
    complaint: 'What is wrong',
    dispute: 'Open a dispute',
  },
  zh: {
    title: '凭证',
    kind: '类型',
    id: '编号',
    trade: '成交',
    order: '订单',
    delivery: '交割',
    hold: '按小时计费的冻结资金',
    get: '获取凭证',
    entry: '凭证',
    verify: '离线验证凭证：',
    complaint: '问题描述',
    dispute: '提出争议',
  },
};

/** A customer's side of supervision: the application, receipts and disputes. */
export function StandingView() {
  return (
    <main className={css.main}>
      <div className={css.columns}>
        <ApplicationPanel />
        <Receipts />
        <DisputesTab decides={false} />
      </div>
    </main>
  );
}

function Receipts() {
  const texts = useTranslated(TEXTS);
  const { call, error } = useCall();
  const [kind, setKind] = useState('trade');
  const [id, setId] = useState('');
  const [text, setText] = useState('');
  const [found, setFound] = useState<{ name: string; verifier_key: string; receipts: string[] }>();
  const subject = { kind, id: Number(id) };
  const getReceipts = () =>
    call<NonNullable<typeof found>>('get_receipts', subject, (result) =>
      setFound({ ...result, name: `${kind}-${id}` }),
    );
  return (
    <Panel title={texts.title}>
      <div className={css.body}>
        <div className={css.row}>
          <Labelled label={texts.kind}>
            <select value={kind} onChange={(event) => setKind(event.target.value)}>
              {KINDS.map((each) => (
                <option key={each} value={each}>
                  {texts[each]}
                </option>
              ))}
            </select>
          </Labelled>
          <Labelled label={texts.id} wide>
            <input
              inputMode="numeric"
              maxLength={15}
              value={id}
              onChange={(event) => setId(event.target.value.replace(/\D/g, ''))}
            />
          </Labelled>
          <Button disabled={!id} onClick={getReceipts}>
            {texts.get}
          </Button>
        </div>
        <div className={css.row}>
          {found?.receipts.map((receipt, at) => (
            <Button key={at} onClick={() => save(`${found.name}-${at + 1}.tlog-proof`, receipt)}>
              ↓ {texts.entry} {at + 1}
            </Button>
          ))}
        </div>
        {found && (
          <p>
            {texts.verify} <code>calx audit verify FILE --key {found.verifier_key}</code>
          </p>
        )}
        <div className={css.row}>
          <Labelled label={texts.complaint} wide>
            <input value={text} maxLength={4000} onChange={(event) => setText(event.target.value)} />
          </Labelled>
          <Button disabled={!id || !text} onClick={() => call('open_dispute', { ...subject, text }, () => setText(''))}>
            {texts.dispute}
          </Button>
        </div>
        <Failure text={error} />
      </div>
    </Panel>
  );
}

import { useCallback, useEffect, useState } from 'react';
import button from '../../screens/shared/button.module.css';
import { Panel } from '../../screens/shared/Panel';
import { save } from '../../screens/shared/save';
import { useExchange } from '../../services/context';
import { asRpcError } from '../../services/rpc/RpcError';
import { useTranslated } from '../section';
import css from './statements.module.css';

interface Dates {
  dates: string[];
  continuation?: string;
}

const FORMATS = { txt: 'text/plain', csv: 'text/csv' };
const TEXTS = {
  en: {
    title: 'Daily statements',
    none: 'The first statement comes after the close.',
    more: 'Earlier dates',
    txt: 'Text',
    csv: 'CSV',
  },
  zh: { title: '每日结算单', none: '首份结算单将在收盘后生成。', more: '更早的日期', txt: '文本', csv: 'CSV' },
};

/** The account's official statements, to save as files. */
export function StatementsView() {
  const { api } = useExchange();
  const texts = useTranslated(TEXTS);
  const [known, setKnown] = useState<Dates | null>(null);
  const [error, setError] = useState('');
  const fail = useCallback(
    (failure: unknown) => setError(asRpcError(failure).detail || asRpcError(failure).message),
    [],
  );

  const load = useCallback(
    (before: Dates | null) =>
      api
        .call<Dates>('private/records.get_statements', before ? { continuation: before.continuation } : {})
        .then((page) => {
          setKnown({ ...page, dates: [...(before?.dates ?? []), ...page.dates] });
          setError('');
        }, fail),
    [api, fail],
  );
  const download = (date: string, format: keyof typeof FORMATS) =>
    api
      .call<{ file_name: string; content: string }>('private/records.get_statement', { date, format })
      .then((file) => save(file.file_name, file.content, FORMATS[format]), fail);

  useEffect(() => void load(null), [load]);

  const small = `${button.plain} ${button.small}`;
  return (
    <main className={css.page}>
      <Panel title={texts.title}>
        {error && (
          <p role="alert" className={css.row}>
            {error}
          </p>
        )}
        {known?.dates.length === 0 && <p className={css.row}>{texts.none}</p>}
        {known?.dates.map((date) => (
          <p key={date} className={css.row}>
            <time>{date}</time>
            {(['txt', 'csv'] as const).map((format) => (
              <button
                key={format}
                type="button"
                className={small}
                aria-label={`${date} ${texts[format]}`}
                onClick={() => void download(date, format)}
              >
                {texts[format]}
              </button>
            ))}
          </p>
        ))}
        {known?.continuation && (
          <p className={css.row}>
            <button type="button" className={small} onClick={() => void load(known)}>
              {texts.more}
            </button>
          </p>
        )}
      </Panel>
    </main>
  );
}

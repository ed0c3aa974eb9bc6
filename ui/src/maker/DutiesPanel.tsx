import { Empty } from '../screens/shared/Empty';
import { Panel } from '../screens/shared/Panel';
import { Table, type Column } from '../screens/shared/Table';
import type { Duty } from './desk';
import css from './maker.module.css';
import { useTexts } from './useTexts';

/** How far today's duties are done. */
export function DutiesPanel({ duties }: { duties: Duty[] }) {
  const { texts, format } = useTexts();
  const nameOf = ({ product, options }: Duty) => `${product} ${options ? texts.options : texts.futures}`;
  const columns: Column<Duty>[] = [
    { key: 'product', head: texts.product, start: true, cell: nameOf },
    { key: 'quoted', head: texts.quoted, cell: ({ quoted }) => format.share(quoted) },
    { key: 'owed', head: texts.owed, cell: ({ owed }) => format.share(owed) },
    { key: 'answers', head: texts.answers, cell: ({ answers, requests }) => `${answers} / ${requests}` },
    {
      key: 'state',
      head: texts.state,
      cell: ({ kept }) => (kept ? texts.kept : <span className={css.warning}>{texts.behind}</span>),
    },
  ];
  return (
    <Panel title={texts.duties} about={texts.about.duties}>
      {duties.length === 0 ? (
        <Empty>{texts.noDuties}</Empty>
      ) : (
        <Table label={texts.duties} columns={columns} rows={duties} rowKey={nameOf} />
      )}
    </Panel>
  );
}

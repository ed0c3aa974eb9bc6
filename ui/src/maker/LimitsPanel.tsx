import { Panel } from '../screens/shared/Panel';
import { Table, type Column } from '../screens/shared/Table';
import type { Gauge } from './desk';
import css from './maker.module.css';
import { useTexts } from './useTexts';

/** Every figure of risk, with its limit where it has one. */
export function LimitsPanel({ gauges }: { gauges: Gauge[] }) {
  const { texts, word, figure } = useTexts();
  const used = ({ name, value, most, broken }: Gauge) =>
    broken ? (
      <span className={css.warning}>{texts.broken}</span>
    ) : (
      most !== null && <meter aria-label={word(name)} value={value} max={most} high={0.8 * most} optimum={0} />
    );
  const columns: Column<Gauge>[] = [
    {
      key: 'name',
      head: texts.figure,
      start: true,
      cell: ({ name }) => <span title={`limits.${name}`}>{word(name)}</span>,
    },
    { key: 'now', head: texts.now, cell: ({ value }) => figure(value) },
    { key: 'most', head: texts.most, cell: ({ most }) => figure(most) },
    { key: 'used', head: texts.used, cell: used },
    { key: 'action', head: texts.action, cell: ({ action }) => action && word(action) },
  ];
  return (
    <Panel title={texts.limits} about={texts.about.limits}>
      <Table label={texts.limits} columns={columns} rows={gauges} rowKey={({ name }) => name} />
    </Panel>
  );
}

import { Panel } from '../screens/shared/Panel';
import { Table, type Column } from '../screens/shared/Table';
import { toneOf } from '../screens/shared/tone';
import type { Desk } from './desk';
import { useTexts } from './useTexts';

type Cell = Desk['grid'][number];

/** What all that is held would gain: prices across, days and volatilities down. */
export function GridPanel({ cells }: { cells: Cell[] }) {
  const { texts, format, figure } = useTexts();
  const keyOf = ({ days, volatility }: Cell) => `${days} ${volatility}`;
  const gains = new Map(cells.map((cell) => [`${keyOf(cell)} ${cell.price}`, Math.round(cell.gain)]));
  const prices = [...new Set(cells.map(({ price }) => price))];
  const columns: Column<Cell>[] = [
    { key: 'days', head: texts.days, start: true, cell: ({ days }) => figure(days) },
    { key: 'volatility', head: texts.volatility, cell: ({ volatility }) => format.signedLots(100 * volatility, 1) },
    ...prices.map((price) => ({
      key: String(price),
      head: `${format.signedLots(100 * price, 1)}%`,
      cell: (row: Cell) => {
        const gain = gains.get(`${keyOf(row)} ${price}`) ?? 0;
        return <span className={toneOf(gain)}>{format.signedLots(gain)}</span>;
      },
    })),
  ];
  return (
    <Panel title={texts.grid} about={texts.about.grid}>
      <Table
        label={texts.grid}
        columns={columns}
        rows={cells.filter(({ price }) => price === prices[0])}
        rowKey={keyOf}
      />
    </Panel>
  );
}

import { useTranslation } from 'react-i18next';
import { useFormat } from '../../format/useFormat';
import type { Position } from '../../services/account/records';
import { Empty } from '../shared/Empty';
import { Table, type Column } from '../shared/Table';
import { toneOf } from '../shared/tone';
import { NameCell, PriceCell, QuantityCell } from './cells';
import { ClosePosition } from './ClosePosition';
import { useMarginCallPrice } from './useMarginCallPrice';

/** Open positions, marked to the market. */
export function PositionsTable({ positions }: { positions: Position[] }) {
  const { t } = useTranslation();
  const format = useFormat();
  const calledAt = useMarginCallPrice();
  if (positions.length === 0) return <Empty>{t('blotter.noPositions')}</Empty>;

  const price = (key: string, head: string, of: (position: Position) => number | null): Column<Position> => ({
    key,
    head,
    cell: (position) => <PriceCell name={position.instrument} price={of(position)} />,
  });
  const columns: Column<Position>[] = [
    {
      key: 'name',
      head: t('blotter.instrument'),
      start: true,
      cell: ({ instrument }) => <NameCell name={instrument} />,
    },
    {
      key: 'lots',
      head: t('blotter.position'),
      cell: ({ instrument, lots }) => (
        <span className={toneOf(lots)}>
          <QuantityCell name={instrument} lots={lots} signed />
        </span>
      ),
    },
    price('average', t('blotter.average'), ({ averagePrice }) => averagePrice),
    { ...price('mark', t('blotter.mark'), ({ markPrice }) => markPrice), spare: true },
    price('called', t('blotter.called'), calledAt),
    {
      key: 'pnl',
      head: t('blotter.pnl'),
      cell: ({ floatingPnl }) => <span className={toneOf(floatingPnl)}>{format.signedMoney(floatingPnl)}</span>,
    },
    {
      key: 'sinceEntry',
      head: t('blotter.sinceEntry'),
      cell: ({ totalPnl }) => <span className={toneOf(totalPnl)}>{format.signedMoney(totalPnl)}</span>,
    },
  ];
  const actions: Column<Position> = {
    key: 'close',
    head: t('blotter.actions'),
    sticky: true,
    cell: (position) => <ClosePosition position={position} />,
  };
  // Under portfolio margin a position has no margin of its own, which the API reports as 0.
  if (positions.some(({ initialMargin }) => initialMargin)) {
    columns.push({
      key: 'margin',
      head: t('blotter.margin'),
      cell: ({ initialMargin }) => format.money(initialMargin),
    });
  }
  return (
    <Table
      label={t('blotter.positions')}
      columns={[...columns, actions]}
      rows={positions}
      rowKey={({ instrument, lots, netLots }) => (netLots === undefined ? instrument : `${instrument} ${lots > 0}`)}
    />
  );
}

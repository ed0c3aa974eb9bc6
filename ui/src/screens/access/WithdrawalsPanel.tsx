import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { useExchange } from '../../services/context';
import type { PendingWithdrawal } from '../../services/operate/overviewService';
import { useAsked } from '../operate/useAsked';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import { RowButton } from './parts';
import { useTexts } from './texts';
import { useAction } from './useAction';

/** What customers have asked to have paid out. An operator with a signing key records what became of it. */
export function WithdrawalsPanel() {
  const texts = useTexts();
  const format = useFormat();
  const { operator, overview } = useExchange();
  const signs = useStore(operator.store, (state) => state.operator?.role === 'operator');
  const [rows, reload] = useAsked(overview.withdrawals);
  const { run, fault } = useAction(reload);

  const settle = ({ id, accountId }: PendingWithdrawal, paid: number) =>
    run(() => operator.act('SettleWithdrawal', { accountId, withdrawalId: id, paid, bookingDay: 0 }));
  const actions = (row: PendingWithdrawal) => (
    <>
      {row.stopped && <b>{texts.doNotPay}</b>}
      {signs && !row.stopped && (
        <RowButton text={texts.markPaid} confirm={texts.confirmPaid} onClick={() => settle(row, 1)} />
      )}
      {signs && <RowButton text={texts.giveBack} confirm={texts.confirmReturn} onClick={() => settle(row, 0)} />}
    </>
  );
  const columns: Column<PendingWithdrawal>[] = [
    { key: 'account', head: texts.account, start: true, cell: (row) => `${row.name} (${row.accountId})` },
    { key: 'amount', head: texts.amount, cell: (row) => `${format.money(row.amount)} ${row.currency}` },
    { key: 'address', head: texts.address, start: true, cell: (row) => row.address },
    { key: 'reference', head: texts.paymentReference, start: true, cell: (row) => row.reference },
    { key: 'act', head: texts.actions, sticky: true, cell: actions },
  ];
  return (
    <Panel title={texts.withdrawals}>
      <Table label={texts.withdrawals} columns={columns} rows={rows} rowKey={(row) => String(row.id)} />
      {fault}
    </Panel>
  );
}

import { useState } from 'react';
import { Ask, Badge, Button, Columns, List, Meter, ServerText, Stack, usePolled } from '../../kit';
import { EntriesButton } from '../journal/EntriesButton';
import { useIsDemo } from '../../sections/useVisitor';
import { firstForm, formOf, windowOf, type WindowForm } from './bookForm';
import type { BookTrade, BookWindow, Depth, LeaseOrder, Level, Side } from './bookTypes';
import { regionCell } from './inRegion';
import { OrderPanel } from './OrderPanel';
import { CurveChart } from './PriceCharts';
import type { Info } from './types';
import { useGrid } from './useGrid';

/** A demo's tomorrow begins within a minute. */
const DEMO_DAYS_AHEAD = 14;

/** The lease book: one window's depth beside the order form, and then the rest of the market. */
export function BookView({ now_s, currency }: Info) {
  const { signedIn } = useGrid();
  const [openedS] = useState(now_s);
  const [chosen, setForm] = useState<WindowForm>();
  const isDemo = useIsDemo();
  const form = chosen ?? firstForm(openedS, isDemo ? DEMO_DAYS_AHEAD : 1);
  return (
    <>
      <Columns aside="end">
        <Stack>
          <DepthPanel form={form} />
          <WindowsPanel onShow={setForm} />
          {signedIn && <OrdersPanel />}
        </Stack>
        <OrderPanel form={form} onChange={setForm} currency={currency} />
      </Columns>
      <Columns>
        <CurveChart model={form.model} />
        <TradesPanel />
      </Columns>
    </>
  );
}

function DepthPanel({ form }: { form: WindowForm }) {
  const { t, b, prices, whole, span } = useGrid();
  const params = windowOf(form);
  const { value, error } = usePolled<Depth>('public/grid.get_book', params);
  const sided = (side: Side, levels: Level[]) => levels.map((level) => ({ ...level, side }));
  const levels = value && [...sided('sell', value.offers.toReversed()), ...sided('buy', value.bids)];
  const price = prices(levels?.map((level) => level.price) ?? []);
  const largest = Math.max(1, ...(levels ?? []).map(({ gpus }) => gpus));
  const remarks = (level: Level) =>
    [level.automatic && b.automatic, level.all_or_nothing && b.allOrNothing, level.simulated && t.simulated]
      .filter(Boolean)
      .join(', ');
  const side = (level: { side: Side }) => <span className={level.side === 'buy' ? 'up' : 'down'}>{b[level.side]}</span>;
  return (
    <List<Level & { side: Side }>
      title={b.depth}
      actions={value && <span className="muted">{`${form.model}, ${span(value)} UTC`}</span>}
      answer={params ? { value: levels, error } : { value: [] }}
      rowKey={(_, index) => index}
      empty={params ? b.noDepth : b.chooseWindow}
      columns={[
        { key: 'side', head: b.side, start: true, cell: side },
        { key: 'price', head: t.price, cell: (level) => price(level.price) },
        {
          key: 'gpus',
          head: t.gpus,
          start: true,
          cell: ({ gpus }) => <Meter share={gpus / largest}>{whole(gpus)}</Meter>,
        },
        { key: 'grade', head: t.grade, start: true, cell: ({ grade }) => grade.toUpperCase() },
        { key: 'region', head: t.region, start: true, cell: ({ region }) => regionCell(region) },
        { key: 'remarks', head: t.remarks, start: true, cell: remarks },
      ]}
    />
  );
}

function WindowsPanel({ onShow }: { onShow: (form: WindowForm) => void }) {
  const { t, b, prices, span } = useGrid();
  const windows = usePolled<BookWindow[]>('public/grid.get_windows');
  const price = prices(windows.value?.flatMap(({ bid, offer }) => [bid, offer]) ?? []);
  return (
    <List<BookWindow>
      title={b.windows}
      answer={windows}
      rowKey={(row) => [row.model, row.node_gpus, row.start_s, row.end_s].join()}
      empty={b.noWindows}
      rowActions={(window) => (
        <Button small onClick={() => onShow(formOf(window))}>
          {b.show}
        </Button>
      )}
      columns={[
        { key: 'model', head: t.model, start: true, cell: (row) => `${row.node_gpus} × ${row.model}` },
        { key: 'window', head: b.window, start: true, cell: span },
        { key: 'bid', head: b.buy, cell: ({ bid }) => price(bid) },
        { key: 'offer', head: b.sell, cell: ({ offer }) => price(offer) },
      ]}
    />
  );
}

function TradesPanel() {
  const { t, b, prices, span, provider } = useGrid();
  const trades = usePolled<BookTrade[]>('public/grid.get_book_trades', { count: 10 });
  const price = prices(trades.value?.map((trade) => trade.price) ?? []);
  return (
    <List<BookTrade>
      title={b.trades}
      answer={trades}
      rowKey={(trade) => trade.trade_id}
      empty={b.noTrades}
      columns={[
        { key: 'model', head: t.model, start: true, cell: (row) => `${row.gpus} × ${row.model}` },
        {
          key: 'region',
          head: t.region,
          start: true,
          cell: (row) => provider({ ...row, provider: regionCell(row.region) }),
        },
        { key: 'window', head: b.window, start: true, cell: span },
        { key: 'price', head: t.price, cell: (row) => price(row.price) },
      ]}
    />
  );
}

function OrdersPanel() {
  const { t, b, prices, span, call, mayTrade } = useGrid();
  const { value, error } = usePolled<{ orders: LeaseOrder[] }>('private/grid.get_orders', { count: 20 });
  const price = prices(value?.orders.map((order) => order.price) ?? []);
  const state = (order: LeaseOrder) => (
    <>
      <Badge tone={order.state === 'open' ? 'info' : 'plain'}>{b.states[order.state]}</Badge>{' '}
      <ServerText text={order.reason} />
    </>
  );
  return (
    <List<LeaseOrder>
      title={b.orders}
      answer={{ value: value?.orders, error }}
      rowKey={(order) => order.order_id}
      empty={b.noOrders}
      rowActions={({ order_id, state }) => (
        <>
          <EntriesButton service="grid" kind="bid" number={order_id} />
          {mayTrade && state === 'open' && (
            <Ask small label={b.cancel} onSubmit={() => call('cancel_order', { order_id })} />
          )}
        </>
      )}
      columns={[
        { key: 'side', head: b.side, start: true, cell: (row) => `${b[row.side]} ${row.model}` },
        { key: 'window', head: b.window, start: true, cell: span },
        { key: 'filled', head: b.filled, cell: (row) => `${row.filled_gpus} / ${row.gpus}` },
        { key: 'price', head: t.price, cell: (row) => price(row.price) },
        { key: 'state', head: t.state, start: true, cell: state },
      ]}
    />
  );
}

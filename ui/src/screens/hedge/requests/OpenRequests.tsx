import { useState } from 'react';
import { readDecimal, readWhole } from '../../../format/readNumber';
import { Ask, List, Money, Time, usePolled } from '../../../kit';
import { useVisitor } from '../../../sections/useVisitor';
import { useExchange } from '../../../services/context';
import { LABEL, type CashLeg } from '../../../services/hedge/hedgeService';
import { useOpening } from '../../shared/useOpening';
import { CashFacts } from '../CashFacts';
import css from '../offer.module.css';
import { useHedgeFormat } from '../useHedgeFormat';
import { PAUSE_MS, useOwnRequests, type HedgeRequest, type RequestedMonth, type RequestList } from './requests';
import { useRequestTexts } from './texts';

type Row = HedgeRequest & RequestedMonth & { nowS: number };

const DEFAULT_HOURS = 4;
const HOUR_S = 3_600;

/** The months for which other accounts want a price. */
export function OpenRequests() {
  const texts = useRequestTexts();
  const format = useHedgeFormat();
  const mayTrade = useVisitor().roles.includes('trade');
  const ownIds = useOwnRequests().value?.requests.map((request) => request.hedge_request_id);
  const { value, error } = usePolled<RequestList>('public/grid.get_hedge_requests', {}, PAUSE_MS);
  const rows = value?.requests
    .flatMap((request) => request.months.map((month) => ({ ...request, ...month, nowS: value.now_s })))
    .filter((row) => row.remaining_lots > 0 && !ownIds?.includes(row.hedge_request_id));
  const offered = (row: Row) =>
    row.offered_price !== undefined && texts.offer(row.offered_lots, format.price(row.offered_price, row.currency));
  return (
    <List
      title={texts.open}
      answer={{ value: rows, error }}
      rowKey={(row) => `${row.hedge_request_id} ${row.instrument_name}`}
      empty={texts.noneOpen}
      columns={[
        { key: 'future', head: texts.future, start: true, cell: (row) => row.instrument_name },
        { key: 'wanted', head: texts.wanted, start: true, cell: (row) => texts[row.side](row.remaining_lots) },
        { key: 'limit', head: texts.limit, cell: (row) => <Money value={row.limit_price} currency={row.currency} /> },
        {
          key: 'mark',
          head: texts.mark,
          spare: true,
          cell: (row) => <Money value={row.mark_price} currency={row.currency} />,
        },
        { key: 'offered', head: texts.offered, cell: offered },
        { key: 'until', head: texts.until, spare: true, cell: (row) => <Time s={row.expires_s} /> },
      ]}
      rowActions={(row) => mayTrade && <AnswerButton row={row} />}
    />
  );
}

function AnswerButton({ row }: { row: Row }) {
  const texts = useRequestTexts();
  const { api } = useExchange();
  const { whenOpen } = useOpening();
  const [typedLots, setTypedLots] = useState<string>();
  const [typedPrice, setTypedPrice] = useState('');
  const lots = typedLots ?? String(row.remaining_lots);
  const { instrument_name, limit_price: limit } = row;
  const direction = row.side === 'buy' ? 'sell' : 'buy';
  const amount = readWhole(lots) ?? 0;
  const leg: CashLeg = { instrument_name, direction, amount, price: readDecimal(typedPrice) ?? undefined };
  const send = async (price: number, hours: number) => {
    if (limit !== undefined && (row.side === 'buy' ? price > limit : price < limit)) throw new Error(texts.beyondLimit);
    const good_til = (row.nowS + hours * HOUR_S) * 1000;
    const order = { instrument_name, amount, price, good_til, label: LABEL };
    const target = { product: instrument_name.split('-')[0]!, joinsAuction: true };
    return (await whenOpen(target, () => api.call(`private/${direction}`, order))) !== null;
  };
  return (
    <Ask
      small
      primary
      label={texts.answer}
      title={`${instrument_name}: ${texts[direction](amount)}`}
      description={texts.aboutAnswer}
      fields={[
        { name: 'price', label: texts.price, number: 'decimal', value: typedPrice, onChange: setTypedPrice },
        { name: 'lots', label: texts.lots, number: 'whole', value: lots, onChange: setTypedLots },
        { name: 'hours', label: texts.hours, number: 'whole', defaultValue: DEFAULT_HOURS },
      ]}
      onSubmit={({ price, hours }) => send(Number(price), Number(hours))}
    >
      <dl className={css.facts}>{amount > 0 && <CashFacts legs={[leg]} currency={row.currency} />}</dl>
    </Ask>
  );
}

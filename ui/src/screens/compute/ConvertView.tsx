import { useState } from 'react';
import { useStore } from 'zustand';
import {
  Ask,
  Badge,
  Body,
  Empty,
  Failure,
  List,
  Loaded,
  Note,
  Panel,
  requestId,
  Row,
  ServerText,
  Table,
  usePolled,
} from '../../kit';
import { useExchange } from '../../services/context';
import type { Instrument } from '../../services/instruments/Instrument';
import { IS_MONTH } from '../../services/instruments/months';
import type { BasisQuote, Conversion, Sum } from './bookTypes';
import { CommissionNote } from './CommissionNote';
import type { Info, Offer } from './types';
import { SLOW_MS, useGrid } from './useGrid';
import { WholePriceNote } from './WholePriceNote';

/** Turns futures into leases, for a buyer and for a provider alike. */
export function ConvertView() {
  const { t, b } = useGrid();
  const futures = usePolled<string[]>('private/grid.get_convertible_futures');
  const page = usePolled<{ conversions: Conversion[] }>('private/grid.get_conversions', { count: 10 });
  const none = (
    <Empty>
      {b.noPositions} <a href="#hedge">{b.toHedge}</a>
    </Empty>
  );
  return (
    <>
      <Panel title={b.positions}>
        <Loaded answer={futures}>
          {(names) => (names.length > 0 ? names.map((name) => <Position key={name} name={name} />) : none)}
        </Loaded>
      </Panel>
      <Quotes />
      <Failure text={page.error} />
      {!!page.value?.conversions.length && (
        <Panel title={b.conversions}>
          {page.value.conversions.map(({ conversion_id, state, lease_id, reason, sum }) => (
            <Body key={conversion_id}>
              <h3>
                <a href={sum.side === 'buy' ? `#machines/leases/${lease_id}` : '#provide'}>
                  {t.lease} {lease_id}
                </a>{' '}
                <Badge tone={reason ? 'bad' : 'good'}>{b.states[state]}</Badge>
              </h3>
              {reason ? (
                <p>
                  <ServerText text={reason} />
                </p>
              ) : (
                <SumTable sum={sum} />
              )}
            </Body>
          ))}
        </Panel>
      )}
    </>
  );
}

function Position({ name }: { name: string }) {
  const { b, money, call, allow, mayTrade } = useGrid();
  const { value: sum, error } = usePolled<Sum>('private/grid.price_conversion', { instrument_name: name });
  const convert = async ({ rent, quote_id, lots }: Sum) => {
    // The buyer's rent, or the provider's security.
    await allow(rent);
    await call('convert', { quote_id, lots, request_id: requestId() });
  };
  return (
    <Body>
      <h3>{name}</h3>
      {sum ? <SumTable sum={sum} /> : <Note>{error}</Note>}
      <WholePriceNote price={sum?.whole_price} />
      {sum && <CommissionNote />}
      {sum && (
        <Row>
          <Ask
            primary
            label={b.convert}
            description={`${b.bothOrNeither} ${b.rentIs(money(sum.rent))}`}
            disabled={!mayTrade}
            onSubmit={() => convert(sum)}
          />
        </Row>
      )}
    </Body>
  );
}

/** Rent, the futures' gain, and what they come to. */
function SumTable({ sum }: { sum: Sum }) {
  const { b, money, prices, span, provider } = useGrid();
  const price = prices([sum.index, sum.basis, sum.hedge_price]);
  const rows = [{ text: b.rent(price(sum.index), price(sum.basis)), each: sum.price, total: sum.rent }];
  if (sum.hedge_price !== undefined) {
    const buys = sum.side === 'buy';
    rows.push(
      {
        text: buys ? b.lessGain : b.plusGain,
        each: buys ? sum.index - sum.hedge_price : sum.hedge_price - sum.index,
        total: sum.futures_gain!,
      },
      { text: b.allIn(price(sum.hedge_price), price(sum.basis)), each: sum.all_in_price!, total: sum.all_in_total! },
    );
  }
  return (
    <>
      <Note>
        {sum.lots} × {sum.instrument_name}, {provider(sum)}, {span(sum)} UTC
      </Note>
      <Table<(typeof rows)[number]>
        label={sum.instrument_name}
        rows={rows}
        rowKey={({ text }) => text}
        columns={[
          { key: 'text', head: b.item, start: true, cell: ({ text }) => text },
          { key: 'price', head: b.perHour, cell: ({ each }) => price(each) },
          { key: 'total', head: b.total, cell: ({ total }) => money(total) },
        ]}
      />
    </>
  );
}

/** Only a month that has not begun can be converted. */
function isComingMonth({ contract, expirationMs }: Instrument, nowS: number): boolean {
  const now = new Date(nowS * 1000);
  return IS_MONTH.test(contract) && (expirationMs ?? 0) > Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 1);
}

function QuoteDialog() {
  const { b, call, allow, mayTrade } = useGrid();
  const [side, setSide] = useState('sell');
  const models = usePolled<Offer[]>('public/grid.get_prices', {}, SLOW_MS).value?.map(({ model }) => model);
  const listed = useStore(useExchange().instruments.store, ({ list }) => list);
  const nowS = usePolled<Info>('public/grid.get_info', {}, SLOW_MS).value?.now_s ?? 0;
  const futures = listed.filter((future) => models?.includes(future.product) && isComingMonth(future, nowS));
  return (
    <Ask<string>
      small
      label={b.postQuote}
      description={b.aboutQuote}
      top={<CommissionNote />}
      disabled={!mayTrade}
      fields={[
        { name: 'side', label: b.side, options: { sell: b.sell, buy: b.buy }, value: side, onChange: setSide },
        { name: 'future', label: b.future, options: Object.fromEntries(futures.map(({ name }) => [name, name])) },
        { name: 'lots', label: b.lots, number: 'whole', defaultValue: 8 },
        { name: 'basis', label: b.basis, number: 'signed', defaultValue: '0.10' },
        ...(side === 'buy' ? [{ name: 'allowance', label: b.allowance, number: 'amount' as const }] : []),
      ]}
      onSubmit={async ({ future, lots, basis, allowance }) => {
        if (allowance) await allow(Number(allowance));
        const quote = { instrument_name: future, side, lots: Number(lots), basis: Number(basis) };
        await call('quote_basis', { ...quote, request_id: requestId() });
        if (side === 'sell') await allow(0);
      }}
    />
  );
}

function Quotes() {
  const { b, prices, whole, call } = useGrid();
  const all = usePolled<BasisQuote[]>('public/grid.get_basis_quotes');
  const own = usePolled<BasisQuote[]>('private/grid.get_own_basis_quotes').value;
  const price = prices(all.value?.map(({ basis }) => basis) ?? []);
  return (
    <List<BasisQuote>
      title={b.quotes}
      actions={<QuoteDialog />}
      answer={all}
      rowKey={(quote) => quote.quote_id}
      empty={b.noQuotes}
      rowActions={({ quote_id }) =>
        own?.some((quote) => quote.quote_id === quote_id) && (
          <Ask small label={b.cancel} onSubmit={() => call('cancel_basis', { quote_id })} />
        )
      }
      columns={[
        { key: 'future', head: b.future, start: true, cell: (quote) => quote.instrument_name },
        { key: 'side', head: b.side, start: true, cell: ({ side }) => b[side] },
        { key: 'lots', head: b.lots, cell: ({ lots }) => whole(lots) },
        { key: 'basis', head: b.basis, cell: ({ basis }) => price(basis) },
      ]}
    />
  );
}

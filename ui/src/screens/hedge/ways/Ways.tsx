import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { List, usePolled, useServerText } from '../../../kit';
import { useVisitor } from '../../../sections/useVisitor';
import { useExchange } from '../../../services/context';
import { ShownFutures } from '../shownFutures';
import { useHedgeFormat } from '../useHedgeFormat';
import type { Plan } from '../usePlan';
import {
  methodOf,
  needOf,
  PAUSE_MS,
  withShownFutures,
  type CappedOffer,
  type Comparison,
  type Need,
  type WaitingHedge,
  type Way,
} from './offers';
import { useWayTexts } from './texts';
import { TradeButton } from './TradeButton';
import css from './ways.module.css';

/** The plan as futures, capped hedge and contract, and the capped hedges that the account holds. */
export function Ways({ plan, className }: { plan: Plan; className?: string }) {
  const texts = useWayTexts();
  const { roles } = useVisitor();
  const need = needOf(plan);
  const mayTrade = roles.includes('trade');
  if (!roles.includes('read')) return <p className="muted">{texts.signIn}</p>;
  return (
    <>
      <div className={className}>
        {need ? <Compared need={need} mayTrade={mayTrade} /> : <p className="muted">{texts.uneven}</p>}
      </div>
      <div className={className}>
        <Held mayTrade={mayTrade} />
      </div>
    </>
  );
}

function Compared({ need, mayTrade }: { need: Need; mayTrade: boolean }) {
  const texts = useWayTexts();
  const format = useHedgeFormat();
  const { api } = useExchange();
  const { value, error } = usePolled<Comparison>('private/risk.compare_hedges', need, PAUSE_MS);
  const { t } = useTranslation();
  const futures = use(ShownFutures);
  const percent = Math.round((value?.move ?? 0) * 100);
  const price = (amount = 0) => (value ? format.price(amount, value.currency) : '');
  const money = (amount: number) => (value ? format.money(Math.ceil(amount), value.currency) : '');
  const say = useServerText();
  const note = ({ kind, obstacle, low, high, waits }: Way) =>
    ({
      futures: obstacle ? texts.thin : texts.futures(percent),
      capped: obstacle
        ? say(obstacle)
        : [texts.band(price(low), price(high)), ...(waits ? [texts.waits] : [])].join(' '),
      waiting_futures: texts.waits,
      contract: texts.contract,
    })[kind];
  const open = async (shown: Way) => {
    if (shown.kind === 'waiting_futures') {
      for (const order of shown.orders) await api.call(`private/${need.direction}`, order);
      return;
    }
    const offer = await api.call<CappedOffer>('private/risk.prepare_capped_hedge', { ...need });
    if (offer.price !== shown.price || offer.waits !== shown.waits) throw new Error(texts.moved);
    await api.call(methodOf(offer), offer.trade);
  };
  const terms = (way: Way) => [
    texts.opening(price(way.price), money(way.cash_now)),
    note(way),
    way.kind === 'capped' ? texts.aboutOpen : texts.aboutOrders,
  ];
  return (
    <List
      title={texts.title}
      answer={{ value: value?.ways.map((way) => withShownFutures(way, need, futures)), error }}
      rowKey={(way) => way.kind}
      empty=""
      columns={[
        {
          key: 'way',
          head: texts.way,
          start: true,
          cell: (way) => <Named name={texts.kinds[way.kind]} note={note(way)} />,
        },
        { key: 'price', head: texts.price, cell: (way) => price(way.price) },
        { key: 'now', head: t('hedge.cash.now'), cell: (way) => money(way.cash_now) },
        { key: 'worst', head: t('hedge.cash.afterMove', { percent }), cell: (way) => money(way.cash_at_worst) },
      ]}
      rowActions={(way) =>
        mayTrade &&
        (way.kind === 'capped' || way.kind === 'waiting_futures') && (
          <TradeButton
            label={way.kind === 'capped' ? texts.open : texts.place}
            disabled={!!way.obstacle}
            terms={terms(way).join(' ')}
            send={() => open(way)}
          />
        )
      }
    />
  );
}

function Held({ mayTrade }: { mayTrade: boolean }) {
  const { value } = usePolled<{ exits: CappedOffer[]; waiting: WaitingHedge[] }>(
    'private/risk.get_capped_exits',
    {},
    PAUSE_MS,
  );
  return (
    <>
      {!!value?.exits.length && <Exits exits={value.exits} mayTrade={mayTrade} />}
      {!!value?.waiting.length && <Waiting offers={value.waiting} mayTrade={mayTrade} />}
    </>
  );
}

function Waiting({ offers, mayTrade }: { offers: WaitingHedge[]; mayTrade: boolean }) {
  const texts = useWayTexts();
  const { api } = useExchange();
  const cell = (offer: WaitingHedge) => (
    <Named name={offer.instrument_name} note={texts.size(offer.amount, offer.months)} />
  );
  return (
    <List
      title={texts.waiting}
      answer={{ value: offers }}
      rowKey={(offer) => offer.signature}
      empty=""
      columns={[{ key: 'hedge', head: texts.hedge, start: true, cell }]}
      rowActions={({ signature }) =>
        mayTrade && (
          <TradeButton
            label={texts.withdraw}
            disabled={false}
            terms={texts.aboutWithdraw}
            send={() => api.call('private/invalidate_block_trade_signature', { signature })}
          />
        )
      }
    />
  );
}

function Exits({ exits, mayTrade }: { exits: CappedOffer[]; mayTrade: boolean }) {
  const texts = useWayTexts();
  const format = useHedgeFormat();
  const { api } = useExchange();
  const freed = (exit: CappedOffer) => format.money(-exit.cash, exit.currency);
  const name = (exit: CappedOffer) => exit.trade.trades[0].instrument_name;
  const say = useServerText();
  const note = ({ trade, obstacle }: CappedOffer) =>
    obstacle ? say(obstacle) : texts.size(trade.trades[0].amount, trade.swap_months);
  return (
    <List
      title={texts.held}
      answer={{ value: exits }}
      rowKey={name}
      empty=""
      columns={[
        { key: 'hedge', head: texts.hedge, start: true, cell: (exit) => <Named name={name(exit)} note={note(exit)} /> },
        { key: 'frees', head: texts.frees, cell: freed },
      ]}
      rowActions={(exit) =>
        mayTrade && (
          <TradeButton
            label={texts.close}
            disabled={!!exit.obstacle}
            terms={[texts.closing(freed(exit)), ...(exit.waits ? [texts.waits] : [])].join(' ')}
            send={() => api.call(methodOf(exit), exit.trade)}
          />
        )
      }
    />
  );
}

function Named({ name, note }: { name: string; note: string }) {
  return (
    <>
      <b>{name}</b>
      <div className={css.note}>{note}</div>
    </>
  );
}

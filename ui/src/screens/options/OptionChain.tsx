import { useRef, useState, type MouseEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { useExchange } from '../../services/context';
import { monthPart, type Instrument } from '../../services/instruments/Instrument';
import { Empty } from '../shared/Empty';
import { settings } from '../../services/settings/settings';
import { Segmented } from '../shared/Segmented';
import { readSize } from '../ticket/readTicket';
import { ticket } from '../ticket/ticketStore';
import { useAskQuotes } from '../ticket/useAskQuotes';
import css from './chain.module.css';
import { FIGURES, type Figures } from './figures';
import { Smile } from './Smile';
import { StrikeRow } from './StrikeRow';
import { useChains } from './useChains';
import { useOpenAtTheMoney } from './useOpenAtTheMoney';
import { ROW_PX, useRowsInView } from './useRowsInView';

const VIEWS = ['prices', 'greeks'] as const satisfies readonly Figures[];

/** The options of a product month by month: calls left, puts right, and between them what they are exercised at. */
export default function OptionChain({ instrument }: { instrument: Instrument }) {
  const { t } = useTranslation();
  const format = useFormat();
  const { options, instruments } = useExchange();
  const { product } = instrument;
  const chains = useChains(product);
  const [month, setMonth] = useState<string | null>(null);
  const [figures, setFigures] = useState<Figures>('prices');
  // Until a person chooses a month it is the one that the desk is on.
  const shown = month ?? monthPart(instrument.contract);
  const chain = chains?.find((known) => known.month === shown) ?? chains?.[0];
  const some = chain?.strikes[0]?.call ?? chain?.strikes[0]?.put ?? null;
  const selected = useStore(instruments.store, (state) => state.selected);
  const askQuotes = useAskQuotes();
  const scrolled = useRef<HTMLDivElement>(null);
  const [from, to] = useRowsInView(scrolled, chain?.strikes.length ?? 0);
  const drawn = chain?.strikes.slice(from, to) ?? [];
  // Only what is drawn is quoted.
  const underlying = useStore(options.store, ({ quotes }) => {
    const prices = drawn.map(({ call, put }) => quotes[(call ?? put)?.name ?? '']?.underlying ?? null);
    return prices.find((price) => price !== null) ?? null;
  });
  useOpenAtTheMoney(scrolled, `${product} ${chain?.month}`, chain?.strikes ?? [], underlying);
  if (chains === null) return <Empty>{t('options.loading')}</Empty>;
  if (!chain || !some) return <Empty>{t('options.none', { product })}</Empty>;

  /** A price turns the desk to its option, and the ticket to the side that takes it; where there is none it is asked for. */
  const onClick = ({ target }: MouseEvent) => {
    const { option: name, figure, quoted } = (target as Element).closest<HTMLElement>('[data-option]')?.dataset ?? {};
    const option = chain.strikes.flatMap(({ call, put }) => [call, put]).find((known) => known?.name === name);
    if (!option) return;
    ticket.setState({ side: figure === 'ask' ? 'buy' : 'sell' });
    if (quoted === 'false')
      askQuotes(option, readSize(ticket.getState(), option, settings.getState().quantities)?.lots ?? 1);
    void instruments.select(option.name);
  };

  const heads = FIGURES[figures];
  const sideOf = (strike: number) =>
    underlying === null || underlying === strike ? null : underlying > strike ? 'call' : 'put';
  const gap = (rows: number) => rows > 0 && <tr aria-hidden="true" style={{ height: rows * ROW_PX }} />;
  return (
    <div className={css.chain} data-testid="chain">
      <div className={css.head}>
        <Segmented
          label={t('options.expiry')}
          value={chain.month}
          options={chains.map((known) => ({ value: known.month, text: known.month }))}
          onChange={setMonth}
        />
        <span className="muted">{t('options.future', { price: format.price(underlying, some) })}</span>
        <Segmented
          label={t('options.shown')}
          value={figures}
          options={VIEWS.map((value) => ({ value, text: t(`options.${value}`) }))}
          onChange={setFigures}
        />
      </div>
      <div ref={scrolled} className={css.scroll} tabIndex={0} role="region" aria-label={t('options.of', { product })}>
        <table className={css.table} aria-rowcount={chain.strikes.length + 2}>
          <thead>
            <tr>
              <th colSpan={heads.length}>{t('options.calls')}</th>
              <td />
              <th colSpan={heads.length}>{t('options.puts')}</th>
            </tr>
            <tr>
              {heads.map((figure) => (
                <th key={figure} scope="col">
                  {t(`options.${figure}`)}
                </th>
              ))}
              <th scope="col">{t('options.strike')}</th>
              {heads.toReversed().map((figure) => (
                <th key={figure} scope="col">
                  {t(`options.${figure}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody onClick={onClick}>
            {gap(from)}
            {drawn.map((line) => (
              <StrikeRow
                key={line.strike}
                line={line}
                figures={figures}
                pays={sideOf(line.strike)}
                chosen={selected === line.call?.name || selected === line.put?.name ? selected : null}
              />
            ))}
            {gap(chain.strikes.length - to)}
          </tbody>
        </table>
        {figures === 'greeks' && (
          <p className={css.note}>{t('options.greeksNote', { currency: some.quoteCurrency })}</p>
        )}
        <Smile chains={chains} month={chain.month} />
      </div>
    </div>
  );
}

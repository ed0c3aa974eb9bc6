import { Ask, List, ONCE, requestId, Row, Time, usePolled } from '../../kit';
import { useSettings } from '../../services/context';
import { CommissionNote } from './CommissionNote';
import css from './contracts.module.css';
import { useContractTexts } from './contractTexts';
import type { Tender, TenderAnswer } from './contractTypes';
import type { Info } from './types';
import { SLOW_MS, useGrid } from './useGrid';
import { WholePriceNote } from './WholePriceNote';

const USUAL_GPUS = 8;
const USUAL_MONTHS = 3;
const ANSWER_TIME_S = 14 * 86_400;

/** The first day of a month that leaves providers time to answer, by the venue's clock. */
function usualStart(nowS: number): string {
  const day = new Date((nowS + ANSWER_TIME_S) * 1000);
  day.setUTCMonth(day.getUTCMonth() + 1, 1);
  return day.toISOString().slice(0, 'yyyy-mm-dd'.length);
}

/** The terms that the venue has written, a paragraph for each line. `of` names them for their translation. */
export function Confirmation({ english, of }: { english: string; of: object }) {
  const { language } = useSettings();
  const params = language === 'en' ? null : { ...of, language };
  const { value } = usePolled<{ text: string }>('private/grid.get_confirmation', params, ONCE);
  return (value?.text ?? english).split('\n').map((line) => (
    <p key={line} lang={value ? undefined : 'en'}>
      {line}
    </p>
  ));
}

/** Open tenders: a buyer posts and signs, and a provider answers. */
export function Tenders() {
  const c = useContractTexts();
  const { mayTrade } = useGrid();
  const { value, error } = usePolled<{ tenders: Tender[] }>('private/grid.get_tenders');
  return (
    <List
      title={c.tenders}
      actions={mayTrade && <Post />}
      answer={{ value: value?.tenders, error }}
      rowKey={(tender) => tender.tender_id}
      empty={c.noTenders}
      columns={[
        {
          key: 'wanted',
          head: c.wanted,
          start: true,
          cell: (tender) => (
            <div className={css.summary}>
              <Summary tender={tender} />
            </div>
          ),
        },
      ]}
      rowActions={(tender) => mayTrade && <Actions tender={tender} />}
    />
  );
}

/** Posts a tender, or replaces a mistaken one. The old one is withdrawn only once the venue has accepted the new. */
function Post({ mistaken }: { mistaken?: Pick<Tender, 'tender_id' | 'terms'> }) {
  const c = useContractTexts();
  const { call } = useGrid();
  const nowS = usePolled<Info>('public/grid.get_info', {}, SLOW_MS).value?.now_s;
  const old = mistaken?.terms;
  const oldDate = old && new Date(old.start_s * 1000).toISOString().slice(0, 'yyyy-mm-dd'.length);
  return (
    <Ask
      small
      primary={!old}
      label={old ? c.change : c.post}
      description={old ? c.aboutChange : c.aboutPost}
      fields={[
        { name: 'model', label: c.model, defaultValue: old?.model ?? 'H100' },
        { name: 'gpus', label: c.gpus, number: 'whole', defaultValue: old?.gpus ?? USUAL_GPUS },
        { name: 'start', label: c.start, type: 'date', defaultValue: oldDate ?? (nowS && usualStart(nowS)) },
        { name: 'months', label: c.months, number: 'whole', defaultValue: old?.months ?? USUAL_MONTHS },
        { name: 'pricing', label: c.pricing, options: c.pricings, defaultValue: old?.pricing ?? 'fixed' },
      ]}
      onSubmit={async ({ model, gpus, start, months, pricing }) => {
        const start_s = start === oldDate ? old?.start_s : Date.parse(start) / 1000;
        const terms = { ...old, model, gpus: Number(gpus), start_s, months: Number(months), pricing };
        await call('post_tender', { request_id: requestId(), terms });
        if (mistaken) await call('cancel_tender', { tender_id: mistaken.tender_id });
      }}
    />
  );
}

function Summary({ tender }: { tender: Tender }) {
  const c = useContractTexts();
  const { machines, provider, price, mayTrade } = useGrid();
  const { terms } = tender;
  return (
    <>
      <b>{machines(terms)}</b> · {c.term(terms.months)} <Time s={terms.start_s} />
      <div>
        {[tender.sale && c.forSale, c.pricings[terms.pricing], `${c.grade} ${terms.grade.toUpperCase()}`, terms.region]
          .filter(Boolean)
          .join(' · ')}
      </div>
      {tender.answers_end_s !== undefined && (
        <div>
          {c.replaces} <Time s={tender.answers_end_s} />
        </div>
      )}
      {tender.answers.map((answer) => (
        <Row key={answer.answer_id}>
          {`${provider(answer)}: ${price(answer.price)}`}
          {tender.own && mayTrade && <Sign tender={tender} answer={answer} />}
        </Row>
      ))}
    </>
  );
}

/** The deposit, calls up to the rent, and a buyer's rent itself. */
const allowance = (answer: TenderAnswer, buys: boolean) =>
  answer.rent + (buys ? answer.buyer_deposit + answer.rent : answer.provider_deposit);

function Sign({ tender, answer }: { tender: Tender; answer: TenderAnswer }) {
  const c = useContractTexts();
  const { call, allow, money } = useGrid();
  const id = { tender_id: tender.tender_id, answer_id: answer.answer_id };
  return (
    <Ask
      small
      primary
      label={c.sign}
      description={
        tender.sale
          ? c.aboutSell(money(answer.rent), money(answer.provider_deposit))
          : c.aboutSign(money(answer.rent), money(answer.first_instalment), money(answer.buyer_deposit))
      }
      top={
        <>
          <Confirmation english={answer.confirmation} of={{ answer: id }} />
          <WholePriceNote price={answer.whole_price} />
        </>
      }
      onSubmit={async () => {
        await allow(allowance(answer, !tender.sale));
        await call('accept_answer', id);
      }}
    />
  );
}

function Actions({ tender: { tender_id, own, terms, answers, sale, answers_end_s } }: { tender: Tender }) {
  const c = useContractTexts();
  const { call, allow } = useGrid();
  const withdraw = (
    <Ask small label={c.withdraw} onSubmit={() => call(own ? 'cancel_tender' : 'answer_tender', { tender_id })} />
  );
  const isReplacement = answers_end_s !== undefined;
  if (own)
    return isReplacement ? null : (
      <>
        {!sale && <Post mistaken={{ tender_id, terms }} />}
        {withdraw}
      </>
    );
  const about = sale ? c.aboutBid : c.aboutAnswer;
  const isFixed = terms.pricing === 'fixed';
  return (
    <>
      <Ask
        small
        primary
        label={sale ? c.bid : c.answer}
        description={isReplacement ? `${about} ${c.aboutReplacement}` : about}
        top={!sale && <CommissionNote />}
        fields={[{ name: 'price', label: isFixed ? c.price : c.basis, number: isFixed ? 'decimal' : 'signed' }]}
        onSubmit={async ({ price }) => {
          const params = { tender_id, price: Number(price), ...(sale && { buys: true }) };
          const [made] = (await call<Tender>('answer_tender', params)).answers;
          if (made) await allow(allowance(made, Boolean(sale)));
        }}
      />
      {answers.length > 0 && withdraw}
    </>
  );
}

import { Ask, List, ONCE, requestId, Row, Time, usePolled } from '../../kit';
import { useSettings } from '../../services/context';
import { CommissionNote } from './CommissionNote';
import css from './contracts.module.css';
import { useContractTexts } from './contractTexts';
import type { Tender, TenderAnswer } from './contractTypes';
import { useGrid } from './useGrid';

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

function Post() {
  const c = useContractTexts();
  const { call } = useGrid();
  return (
    <Ask
      small
      primary
      label={c.post}
      description={c.aboutPost}
      fields={[
        { name: 'model', label: c.model, defaultValue: 'H100' },
        { name: 'gpus', label: c.gpus, number: 'whole' },
        { name: 'start', label: c.start, type: 'date' },
        { name: 'months', label: c.months, number: 'whole' },
        { name: 'pricing', label: c.pricing, options: c.pricings, defaultValue: 'fixed' },
      ]}
      onSubmit={({ model, gpus, start, months, pricing }) =>
        call('post_tender', {
          request_id: requestId(),
          terms: { model, gpus: Number(gpus), start_s: Date.parse(start) / 1000, months: Number(months), pricing },
        })
      }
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
        {[c.pricings[terms.pricing], `${c.grade} ${terms.grade.toUpperCase()}`, terms.region]
          .filter(Boolean)
          .join(' · ')}
      </div>
      {tender.answers.map((answer) => (
        <Row key={answer.answer_id}>
          {`${provider(answer)}: ${price(answer.price)}`}
          {tender.own && mayTrade && <Sign tenderId={tender.tender_id} answer={answer} />}
        </Row>
      ))}
    </>
  );
}

function Sign({ tenderId, answer }: { tenderId: number; answer: TenderAnswer }) {
  const c = useContractTexts();
  const { call, allow, money } = useGrid();
  const id = { tender_id: tenderId, answer_id: answer.answer_id };
  return (
    <Ask
      small
      primary
      label={c.sign}
      description={c.aboutSign(money(answer.rent), money(answer.first_instalment), money(answer.buyer_deposit))}
      top={<Confirmation english={answer.confirmation} of={{ answer: id }} />}
      onSubmit={async () => {
        // The rent, and as much again for calls.
        await allow(answer.buyer_deposit + 2 * answer.rent);
        await call('accept_answer', id);
      }}
    />
  );
}

function Actions({ tender: { tender_id, own, terms, answers } }: { tender: Tender }) {
  const c = useContractTexts();
  const { call, allow } = useGrid();
  const withdraw = (
    <Ask small label={c.withdraw} onSubmit={() => call(own ? 'cancel_tender' : 'answer_tender', { tender_id })} />
  );
  if (own) return withdraw;
  const isFixed = terms.pricing === 'fixed';
  return (
    <>
      <Ask
        small
        primary
        label={c.answer}
        description={c.aboutAnswer}
        top={<CommissionNote />}
        fields={[{ name: 'price', label: isFixed ? c.price : c.basis, number: isFixed ? 'decimal' : 'signed' }]}
        onSubmit={async ({ price }) => {
          const [made] = (await call<Tender>('answer_tender', { tender_id, price: Number(price) })).answers;
          if (made) await allow(made.provider_deposit + made.rent);
        }}
      />
      {answers.length > 0 && withdraw}
    </>
  );
}

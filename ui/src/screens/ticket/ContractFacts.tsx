import { useTranslation } from 'react-i18next';
import { useFormat } from '../../format/useFormat';
import type { Instrument } from '../../services/instruments/Instrument';
import { notionalOf } from './readTicket';
import css from './ticket.module.css';

/** What a step of the price is worth, and rules that are not the usual ones; what a lot holds stands beside the size of the order. */
export function ContractFacts({ instrument }: { instrument: Instrument }) {
  const { t } = useTranslation();
  const format = useFormat();
  const tickValue = `${format.money(notionalOf(1, instrument.tickSize, instrument))} ${instrument.quoteCurrency}`;
  return (
    <dl className={css.facts}>
      <div>
        <dt>{t('ticket.tick')}</dt>
        <dd>{t('ticket.tickValue', { tick: format.price(instrument.tickSize, instrument), value: tickValue })}</dd>
      </div>
      {instrument.proRata && (
        <div>
          <dt>{t('ticket.matching')}</dt>
          <dd>{t('ticket.proRata')}</dd>
        </div>
      )}
      {instrument.exercise && (
        <div>
          <dt>{t(`ticket.${instrument.exercise.style}`)}</dt>
          <dd>{t('ticket.exercisedInto', { future: instrument.exercise.into })}</dd>
        </div>
      )}
    </dl>
  );
}

import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useUnitName } from '../../format/useQuantity';
import { useExchange, useSelectedInstrument } from '../../services/context';
import { Panel } from '../shared/Panel';
import { Veil } from '../shared/Veil';
import { Waiting } from '../shared/Waiting';
import css from './tape.module.css';
import { TapeRow } from './TapeRow';

const SHOWN = 60;

/** The last trades of the contract, newest first. */
export function TapePanel() {
  const { t } = useTranslation();
  const instrument = useSelectedInstrument();
  const unit = useUnitName(instrument);
  const { trades, answered } = useStore(useExchange().trades.store);
  return (
    <Panel title={t('trades.title')}>
      <div className={css.columns} aria-hidden="true">
        <span>{t('trades.price')}</span>
        <span>{unit ?? t('trades.size')}</span>
        <span>{t('trades.time')}</span>
      </div>
      <div className={css.scroll} tabIndex={0} role="group" aria-label={t('trades.title')} data-testid="tape">
        {instrument && trades.length > 0 ? (
          <ul>
            {trades.slice(0, SHOWN).map((trade) => (
              <TapeRow key={trade.id} trade={trade} instrument={instrument} />
            ))}
          </ul>
        ) : (
          <Waiting>{t(answered ? 'trades.empty' : 'app.loading')}</Waiting>
        )}
      </div>
      <Veil />
    </Panel>
  );
}

import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useExchange } from '../../services/context';
import { compareInstruments, type Instrument } from '../../services/instruments/Instrument';
import { Empty } from '../shared/Empty';
import { Panel } from '../shared/Panel';
import { rove } from '../shared/rove';
import { Veil } from '../shared/Veil';
import css from './instruments.module.css';
import { ProductGroup } from './ProductGroup';
import { SpreadGroup } from './SpreadGroup';

/** Every listed future and whatever else is chosen, an option or what has expired, grouped by product; then the spreads. */
export function InstrumentList() {
  const { t } = useTranslation();
  const { instruments, services } = useExchange();
  const { byName, list, selected, loaded } = useStore(instruments.store);
  const chosen = selected ? byName[selected] : undefined;
  const groups = useMemo(() => {
    const beside =
      chosen && !list.includes(chosen) && (chosen.kind !== 'future_combo' || chosen.expired) ? [chosen] : [];
    return groupByProduct([...list, ...beside].sort(compareInstruments));
  }, [list, chosen]);
  const hasIndexPage = useStore(services, ({ available }) => available?.analytics !== undefined);
  const links = (
    <span className={css.links}>
      <a href="#options">{t('options.title')}</a>
      {hasIndexPage && <a href={`#markets/indices/${chosen?.product ?? ''}`}>{t('chart.index')}</a>}
    </span>
  );
  return (
    <Panel title={t('instruments.title')} actions={links}>
      <div className={css.columns} aria-hidden="true">
        <span>{t('instruments.contract')}</span>
        <span>{t('instruments.last')}</span>
        <span>{t('instruments.change')}</span>
        <span>{t('instruments.volume')}</span>
      </div>
      <div className={css.scroll} onKeyDown={rove}>
        {!loaded && <Empty>{t('instruments.loading')}</Empty>}
        {loaded && groups.length === 0 && <Empty>{t('instruments.awaitsPrice')}</Empty>}
        {groups.map(([product, members]) => (
          <ProductGroup key={product} product={product} members={members} />
        ))}
        {loaded && <SpreadGroup />}
      </div>
      <Veil />
    </Panel>
  );
}

function groupByProduct(list: Instrument[]): [string, Instrument[]][] {
  const groups = new Map<string, Instrument[]>();
  for (const instrument of list) {
    groups.set(instrument.product, [...(groups.get(instrument.product) ?? []), instrument]);
  }
  return [...groups];
}

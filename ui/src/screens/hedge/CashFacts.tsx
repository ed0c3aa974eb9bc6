import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Cash, CashLeg, CashNeed } from '../../services/hedge/hedgeService';
import { Fact } from './Fact';
import { useCash } from './useCash';
import { useHedgeFormat } from './useHedgeFormat';

interface CashLinesProps {
  cash: Cash | null;
  currency: string;
  /** Shown while the cash is unknown. */
  fallback?: ReactNode;
}

const PARTS = ['margin', 'variation', 'fees', 'fund'] as const;

/** Asks for the cash that these orders need, and shows it. */
export function CashFacts({ legs, currency }: { legs: CashLeg[]; currency: string }) {
  return <CashLines cash={useCash(legs)} currency={currency} />;
}

/** All the cash that a hedge needs now, and could need after a large move. */
export function CashLines({ cash, currency, fallback }: CashLinesProps) {
  const { t } = useTranslation();
  const format = useHedgeFormat();
  if (!cash) return fallback;
  const percent = Math.round(cash.move * 100);
  const value = (need: CashNeed) => (
    <>
      {format.money(need.total, currency)}
      <small>
        {PARTS.filter((part) => need[part] > 0)
          .map((part) => t(`hedge.cash.${part}`, { money: format.money(need[part], currency) }))
          .join(' + ')}
        {need.saved > 0 && ` − ${t('hedge.cash.saved', { money: format.money(need.saved, currency) })}`}
      </small>
      {need.missing > 0 && (
        <small>
          <b>{t('hedge.cash.missing', { money: format.money(need.missing, currency) })}</b>
        </small>
      )}
    </>
  );
  return (
    <>
      <Fact name={t('hedge.cash.now')} value={value(cash.now)} testId="deposit" />
      <Fact
        name={t('hedge.cash.afterMove', { percent })}
        value={value(cash.afterMove)}
        hint={t('hedge.cash.promise', { percent })}
        testId="cash-after-move"
      />
    </>
  );
}

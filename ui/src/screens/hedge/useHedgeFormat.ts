import { useMemo } from 'react';
import { useFormat } from '../../format/useFormat';
import { useSettings } from '../../services/context';
import type { Language, Sign } from '../../format/format';

const LOCALES: Record<Language, string> = { en: 'en-US', zh: 'zh-CN' };

/** Money with its currency's sign, and months by their names, as the language writes them. */
function createHedgeFormat(language: Language) {
  const locale = LOCALES[language];
  const money = (currency: string, least: number, most: number, sign: Sign = 'negative') =>
    new Intl.NumberFormat(locale, {
      style: 'currency',
      currency,
      minimumFractionDigits: least,
      maximumFractionDigits: most,
      signDisplay: sign,
    });
  const month = new Intl.DateTimeFormat(locale, { month: 'long', timeZone: 'UTC' });
  const monthOfYear = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric', timeZone: 'UTC' });
  return {
    money: (value: number, currency: string) => money(currency, 0, 0).format(value),
    cents: (value: number, currency: string) => money(currency, 2, 2).format(value),
    signed: (value: number, currency: string) => money(currency, 0, 0, 'exceptZero').format(value),
    /** A price of an hour. Averages get a third digit, so that price times hours is the total that stands beside it. */
    price: (value: number, currency: string) => money(currency, 2, 3).format(value),
    /** A month given as YYYY-MM, with its year where that is not the one of the month before it. */
    month: (text: string, before: string | null = null) =>
      (before !== null && before.slice(0, 4) === text.slice(0, 4) ? month : monthOfYear).format(Date.parse(text)),
  };
}

export function useHedgeFormat() {
  const { language } = useSettings();
  const format = useFormat();
  return useMemo(() => ({ ...format, ...createHedgeFormat(language) }), [format, language]);
}

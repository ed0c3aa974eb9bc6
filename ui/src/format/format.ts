import type { Instrument } from '../services/instruments/Instrument';

/** Shown where there is no value: never a zero, never an old figure. */
export const NONE = '–';

const LOCALES = { en: 'en-US', zh: 'zh-CN' } as const;

/** Neither gives a sign to a value that rounds to zero. */
export type Sign = 'negative' | 'exceptZero';

export type Language = keyof typeof LOCALES;

/** Numbers and times as the language writes them. Times are UTC, as the venue's are. */
export function createFormat(language: Language) {
  const locale = LOCALES[language];
  const cache = new Map<string, Intl.NumberFormat>();

  const numbers = (key: string, options: Intl.NumberFormatOptions): Intl.NumberFormat => {
    let format = cache.get(key);
    if (!format) cache.set(key, (format = new Intl.NumberFormat(locale, { signDisplay: 'negative', ...options })));
    return format;
  };

  const decimal = (value: number | null, decimals: number, sign: Sign = 'negative'): string => {
    if (value === null) return NONE;
    const options = { minimumFractionDigits: decimals, maximumFractionDigits: decimals, signDisplay: sign } as const;
    return numbers(`d${decimals}${sign}`, options).format(value);
  };

  const times = (options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(locale, { timeZone: 'UTC', hourCycle: 'h23', ...options });
  const clock = times({ hour: '2-digit', minute: '2-digit', second: '2-digit' });
  const minute = times({ hour: '2-digit', minute: '2-digit' });
  const day = times({ year: 'numeric', month: 'short', day: 'numeric' });
  const shortDay = times({ month: 'short', day: 'numeric' });
  const month = times({ year: 'numeric', month: 'short' });
  const dayOfWeek = times({ weekday: 'short' });
  const weekday = times({ weekday: 'short', year: 'numeric', month: 'short', day: 'numeric' });

  return {
    decimal,
    /** A price with the decimals of the contract's tick. */
    price: (value: number | null, instrument: Pick<Instrument, 'priceDecimals'>) =>
      decimal(value, instrument.priceDecimals),
    /** A difference between two prices. */
    signedPrice: (value: number | null, instrument: Pick<Instrument, 'priceDecimals'>) =>
      decimal(value, instrument.priceDecimals, 'exceptZero'),
    /** A benchmark's value: two digits finer than the contract's tick, as averages of it settle contracts. */
    fixing: (value: number | null, instrument: Pick<Instrument, 'priceDecimals'>) =>
      decimal(value, instrument.priceDecimals + 2),
    ticks: (ticks: number, instrument: Pick<Instrument, 'tickSize' | 'priceDecimals'>) =>
      decimal(ticks * instrument.tickSize, instrument.priceDecimals),
    lots: (value: number | null, decimals = 0) => decimal(value, decimals),
    signedLots: (value: number, decimals = 0) => decimal(value, decimals, 'exceptZero'),
    /** 12,345 as 12.3K and the like: for volumes, where the last digits do not matter. */
    compact: (value: number | null) =>
      value === null ? NONE : numbers('c', { notation: 'compact', maximumFractionDigits: 1 }).format(value),
    percent: (value: number | null) =>
      value === null
        ? NONE
        : numbers('p', {
            style: 'percent',
            minimumFractionDigits: 2,
            maximumFractionDigits: 2,
            signDisplay: 'exceptZero',
          }).format(value / 100),
    share: (fraction: number) => numbers('s', { style: 'percent', maximumFractionDigits: 0 }).format(fraction),
    money: (value: number | null) => decimal(value, 2),
    signedMoney: (value: number | null) => decimal(value, 2, 'exceptZero'),
    /** A length of time in its largest unit: 10 sec, 1 min, 1 hr, and days from two on. */
    length: (millis: number) => {
      const [unit, size] =
        millis < 60_000
          ? (['second', 1_000] as const)
          : millis < 3_600_000
            ? (['minute', 60_000] as const)
            : millis < 2 * 86_400_000
              ? (['hour', 3_600_000] as const)
              : (['day', 86_400_000] as const);
      return numbers(unit, { style: 'unit', unit, maximumFractionDigits: 1 }).format(millis / size);
    },
    clock: (millis: number | null) => (millis === null ? NONE : clock.format(millis)),
    minute: (millis: number | null) => (millis === null ? NONE : minute.format(millis)),
    day: (millis: number | null) => (millis === null ? NONE : day.format(millis)),
    shortDay: (millis: number) => shortDay.format(millis),
    weekday: (millis: number) => dayOfWeek.format(millis),
    month: (millis: number | null) => (millis === null ? NONE : month.format(millis)),
    /** A business date, given as YYYY-MM-DD. */
    businessDate: (date: string | null) => {
      const millis = date === null ? Number.NaN : Date.parse(date);
      return Number.isNaN(millis) ? (date ?? NONE) : weekday.format(millis);
    },
  };
}

export type Format = ReturnType<typeof createFormat>;

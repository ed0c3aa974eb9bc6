import type { Format } from '../../format/format';
import type { Translated } from '../section';

type Sentences = Translated<Record<string, string>>;

const PRICE_DECIMALS = 3;
const FILES = import.meta.glob<Sentences>('./scenes/*.ts', { eager: true, import: 'default' });

/** The sentences for a scene's steps and waits, by their names. */
export const sentencesOf = (scene: string): Sentences => FILES[`./scenes/${scene}.ts`] ?? { en: {}, zh: {} };

function formatted(value: number, kind: string | undefined, format: Format): string {
  switch (kind) {
    case 'money':
      return format.money(value);
    case 'signed':
      return format.signedMoney(value);
    case 'price':
      return format.decimal(value, PRICE_DECIMALS);
    case 'percent':
      return `${format.decimal(value * 100, 1)}%`;
    default:
      return format.decimal(value, Number.isInteger(value) ? 0 : 2);
  }
}

/** Fills a sentence's `{name}` and `{name:kind}` with a step's values. The kinds are money, signed, price and percent. */
export const fill = (sentence: string, values: Record<string, unknown>, format: Format): string =>
  sentence.replace(/\{(\w+)(?::(\w+))?\}/g, (_, name: string, kind?: string) => {
    const value = values[name];
    return typeof value === 'number' ? formatted(value, kind, format) : String(value);
  });

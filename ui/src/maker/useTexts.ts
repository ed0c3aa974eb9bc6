import { useStore } from 'zustand';
import { createFormat, NONE, type Language } from '../format/format';
import { settings } from '../services/settings/settings';
import type { Figure } from './desk';
import { en } from './en';
import { describeParameter, parameterTexts } from './parameterTexts';
import { zh } from './zh';

function create(language: Language, texts: typeof en) {
  const format = createFormat(language);
  const words = new Map(Object.entries(texts.words));
  /** Greeks keep their names in both languages. */
  const word = (name: string) => words.get(name) ?? name.charAt(0).toUpperCase() + name.slice(1);
  return {
    texts,
    format,
    word,
    parameter: (key: string) => describeParameter(parameterTexts[language], key, word),
    figure: (value: Figure | null | undefined) =>
      typeof value === 'number'
        ? format.decimal(Math.round(value * 100) / 100 + 0, Number.isInteger(value) || Math.abs(value) >= 1000 ? 0 : 2)
        : NONE,
  };
}

const languages = { en: create('en', en), zh: create('zh', zh) };

/** Words and numbers in the person's language. */
export const useTexts = () => languages[useStore(settings, ({ language }) => language)];

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { settings, THEMES } from '../services/settings/settings';
import { Segmented } from '../screens/shared/Segmented';
import css from './maker.module.css';
import { useTexts } from './useTexts';

/** The name of a page that a maker or broker serves itself, and the person's preferences. */
export function TopBar({ title, children }: { title?: string; children?: ReactNode }) {
  const { texts, word } = useTexts();
  const { language, theme } = useStore(settings);
  return (
    <header className={css.top}>
      <h1>Calx · {title ?? texts.title}</h1>
      <Segmented
        label={texts.theme}
        value={theme}
        options={THEMES.map((value) => ({ value, text: word(value) }))}
        onChange={(value) => settings.setState({ theme: value })}
      />
      <Segmented
        label={texts.language}
        value={language}
        options={[
          { value: 'en', text: 'EN' },
          { value: 'zh', text: '中文' },
        ]}
        onChange={(value) => settings.setState({ language: value })}
      />
      {children}
    </header>
  );
}

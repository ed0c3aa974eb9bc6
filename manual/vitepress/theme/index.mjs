import { useData } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { defineComponent, h } from 'vue';
import { Diagram } from './diagram.mjs';

/** Marks Chinese pages, so that browsers choose Chinese glyphs and voices. VitePress's own locales would split the search. */
const Layout = defineComponent(() => {
  const { page } = useData();
  return () => h(DefaultTheme.Layout, { lang: page.value.relativePath.startsWith('zh/') ? 'zh-Hans' : 'en' });
});

export default {
  extends: DefaultTheme,
  Layout,
  enhanceApp: ({ app }) => void app.component('Diagram', Diagram),
};

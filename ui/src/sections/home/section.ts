import type { Section } from '../section';

export default {
  order: 1,
  title: { en: 'Home', zh: '首页' },
  pages: { overview: { en: 'Overview', zh: '总览' } },
  service: 'home',
  role: 'read',
  load: async () => (await import('./HomeView')).HomeView,
} satisfies Section;

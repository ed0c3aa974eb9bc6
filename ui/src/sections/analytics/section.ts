import type { Section } from '../section';

export default {
  order: 25,
  title: { en: 'Analytics', zh: '分析' },
  service: 'analytics',
  load: async () => (await import('./AnalyticsView')).AnalyticsView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 40,
  title: { en: 'Markets', zh: '行情' },
  service: 'analytics',
  load: async () => (await import('./AnalyticsView')).AnalyticsView,
} satisfies Section;

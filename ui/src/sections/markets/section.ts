import type { Section } from '../section';

export default {
  order: 40,
  title: { en: 'Markets', zh: '行情' },
  pages: {
    indices: { en: 'Indices', zh: '指数' },
    supply: { en: 'Supply and demand', zh: '供需', listed: ({ services }) => services?.grid !== undefined },
  },
  service: 'analytics',
  load: async () => (await import('./MarketsView')).MarketsView,
} satisfies Section;

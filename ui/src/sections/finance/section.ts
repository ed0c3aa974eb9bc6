import type { Section } from '../section';

export default {
  order: 30,
  title: { en: 'Finance', zh: '金融' },
  service: 'finance',
  load: async () => (await import('./FinanceView')).FinanceView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 90,
  title: { en: 'Risk', zh: '风控' },
  group: 'console',
  service: 'risk',
  role: 'operator',
  load: async () => (await import('./RiskView')).RiskView,
} satisfies Section;

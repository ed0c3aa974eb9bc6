import type { Section } from '../section';

export default {
  order: 80,
  title: { en: 'Compliance', zh: '合规' },
  service: 'supervision',
  role: 'regulator',
  load: async () => (await import('./ComplianceView')).ComplianceView,
} satisfies Section;

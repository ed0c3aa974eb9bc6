import type { Section } from '../section';

export default {
  order: 85,
  title: { en: 'Compliance', zh: '合规' },
  group: 'console',
  service: 'supervision',
  role: 'regulator',
  load: async () => (await import('./ComplianceView')).ComplianceView,
} satisfies Section;

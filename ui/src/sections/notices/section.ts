import type { Section } from '../section';

export default {
  order: 77,
  title: { en: 'Margin notices', zh: '保证金通知' },
  group: 'account',
  service: 'risk',
  role: 'read',
  load: async () => (await import('../risk/NoticesView')).NoticesView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 65,
  title: { en: 'Standing', zh: '资质与凭证' },
  group: 'account',
  service: 'supervision',
  role: 'trade',
  load: async () => (await import('./StandingView')).StandingView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 65,
  title: { en: 'Standing', zh: '资质与凭证' },
  pages: {
    verification: { en: 'Verification', zh: '身份审核' },
    disputes: { en: 'Disputes', zh: '争议' },
  },
  group: 'account',
  service: 'supervision',
  role: 'trade',
  load: async () => (await import('./StandingView')).StandingView,
} satisfies Section;

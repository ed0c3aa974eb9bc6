import type { Section } from '../section';

export default {
  order: 75,
  title: { en: 'Standing', zh: '资质与凭证' },
  service: 'supervision',
  role: 'trade',
  load: async () => (await import('./StandingView')).StandingView,
} satisfies Section;

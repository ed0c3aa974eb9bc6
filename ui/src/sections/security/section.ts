import type { Section } from '../section';

export default {
  order: 55,
  title: { en: 'Security', zh: '安全' },
  group: 'account',
  listed: ({ roles, isPerson }) => roles.includes('manage') || isPerson === true,
  load: async () => (await import('../../screens/access/SecurityView')).SecurityView,
} satisfies Section;

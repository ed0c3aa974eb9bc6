import type { Section } from '../section';

export default {
  order: 95,
  title: { en: 'Security', zh: '安全' },
  listed: ({ roles, isPerson }) => roles.includes('manage') || isPerson === true,
  load: async () => (await import('../../screens/access/SecurityView')).SecurityView,
} satisfies Section;

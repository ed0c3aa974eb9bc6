import type { Section } from '../section';

export default {
  order: 70,
  title: { en: 'Account', zh: '账户' },
  service: 'identity',
  role: 'read',
  listed: ({ isPerson }) => isPerson === true,
  load: async () => (await import('./AccountView')).AccountView,
} satisfies Section;

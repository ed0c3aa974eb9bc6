import type { Section } from '../section';

export default {
  order: 50,
  title: { en: 'Pay in and people', zh: '入金与成员' },
  group: 'account',
  service: 'identity',
  role: 'read',
  listed: ({ isPerson }) => isPerson === true,
  load: async () => (await import('./AccountView')).AccountView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 99,
  title: { en: 'Sign in', zh: '登录' },
  group: 'login',
  service: 'identity',
  // The link that the command line prints leads here.
  listed: () => false,
  load: async () => (await import('./LoginView')).LoginView,
} satisfies Section;

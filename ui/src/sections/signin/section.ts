import type { Section } from '../section';

export default {
  order: 99,
  title: { en: 'Sign in', zh: '登录' },
  group: 'signin',
  service: 'identity',
  // The login dialog and invitations lead here.
  listed: () => false,
  load: async () => (await import('../../screens/access/SignInView')).SignInView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 98,
  title: { en: 'Sign up', zh: '注册' },
  group: 'signup',
  service: 'identity',
  // The login dialog and mailed links lead here.
  listed: () => false,
  load: async () => (await import('./SignUpView')).SignUpView,
} satisfies Section;

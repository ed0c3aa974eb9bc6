import type { Section } from '../section';

export default {
  order: 55,
  title: { en: 'Security', zh: '安全' },
  pages: {
    keys: {
      en: 'API keys',
      zh: 'API 密钥',
      listed: ({ roles, isPerson }) =>
        roles.includes('manage') || (!!isPerson && (roles.includes('trade') || roles.includes('rent'))),
    },
    sessions: { en: 'Sessions', zh: '会话', listed: ({ isPerson }) => !!isPerson },
    credentials: { en: 'Sign-in methods', zh: '登录方式', listed: ({ isPerson }) => !!isPerson },
    close: {
      en: 'Close the account',
      zh: '注销账户',
      listed: ({ roles, isPerson }) => !!isPerson && roles.includes('manage'),
    },
  },
  group: 'account',
  listed: ({ roles, isPerson }) => roles.includes('manage') || isPerson === true,
  load: async () => (await import('../../screens/access/SecurityView')).SecurityView,
} satisfies Section;

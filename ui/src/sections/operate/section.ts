import type { Section } from '../section';

export default {
  order: 80,
  title: { en: 'Operate', zh: '运营' },
  group: 'console',
  pages: {
    venue: { en: 'Venue', zh: '交易场所' },
    customers: { en: 'Customers', zh: '客户', listed: ({ roles }) => roles.includes('operator') },
  },
  load: async () => (await import('../../screens/operate/OperateDoor')).OperateDoor,
  // No `role`: operators sign in inside this section, which the login dialog links to.
  listed: ({ roles, isDemo }) => isDemo || roles.includes('operator'),
  skipLinks: {
    markets: { en: 'Skip to the markets', zh: '跳到市场' },
    contracts: { en: 'Skip to the contracts', zh: '跳到合约' },
  },
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 76,
  title: { en: 'Chain', zh: '区块链' },
  group: 'account',
  service: 'bridge',
  role: 'trade',
  load: async () => (await import('./ChainView')).ChainView,
} satisfies Section;

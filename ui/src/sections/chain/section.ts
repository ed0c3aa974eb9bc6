import type { Section } from '../section';

export default {
  order: 68,
  title: { en: 'Chain', zh: '区块链' },
  service: 'bridge',
  role: 'trade',
  load: async () => (await import('./ChainView')).ChainView,
} satisfies Section;

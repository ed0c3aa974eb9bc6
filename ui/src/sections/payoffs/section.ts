import type { Section } from '../section';

export default {
  order: 25,
  title: { en: 'Payoffs', zh: '可编程合约' },
  service: 'contracts',
  load: async () => (await import('./PayoffsView')).PayoffsView,
} satisfies Section;

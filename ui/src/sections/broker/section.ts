import type { Section } from '../section';

export default {
  order: 23,
  title: { en: 'Broker', zh: '经纪商' },
  group: 'trade',
  role: 'trade',
  load: async () => (await import('./DemoBroker')).DemoBroker,
  needsTour: true,
} satisfies Section;

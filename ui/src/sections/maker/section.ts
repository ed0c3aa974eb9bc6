import type { Section } from '../section';

export default {
  order: 22,
  title: { en: 'Maker', zh: '做市' },
  group: 'trade',
  load: async () => (await import('../../screens/maker/MakerDoor')).MakerDoor,
  listed: ({ hasMaker }) => hasMaker,
  skipLinks: {
    fills: { en: 'Skip to fills and hedges', zh: '跳到成交与对冲' },
    parameters: { en: 'Skip to the parameters', zh: '跳到参数' },
  },
} satisfies Section;

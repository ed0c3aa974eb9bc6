import type { Section } from '../section';

export default {
  order: 20,
  title: { en: 'Trade', zh: '交易' },
  pages: {
    desk: { en: 'Futures and options', zh: '期货与期权' },
  },
  load: async () => (await import('../../screens/desk/TradeDoor')).TradeDoor,
  skipLinks: {
    ticket: { en: 'Skip to the order ticket', zh: '跳到下单' },
    book: { en: 'Skip to the order book', zh: '跳到盘口' },
  },
} satisfies Section;

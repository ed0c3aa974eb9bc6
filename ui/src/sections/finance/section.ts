import type { Section } from '../section';

export default {
  order: 30,
  title: { en: 'Finance', zh: '金融' },
  pages: {
    funds: { en: 'Funds', zh: '基金' },
    loans: { en: 'Loans', zh: '贷款' },
    pools: { en: 'Securitisation', zh: '证券化' },
    receivables: { en: 'Receivables', zh: '应收款' },
    swaps: { en: 'Swaps', zh: '互换' },
    policies: { en: 'Insurance', zh: '保险' },
    currencies: { en: 'Currencies', zh: '换汇' },
    movements: { en: 'Payments', zh: '收付款' },
  },
  service: 'finance',
  load: async () => (await import('./FinanceView')).FinanceView,
} satisfies Section;

import type { Section } from '../../src/sections/section';

/** The page of the sample service. It is kept out of the product; a real section's folder is in `src/sections`. */
export default {
  order: 50,
  title: { en: 'Budget', zh: '交易额度' },
  service: 'sample',
  role: 'trade',
  load: async () => (await import('./BudgetView')).BudgetView,
} satisfies Section;

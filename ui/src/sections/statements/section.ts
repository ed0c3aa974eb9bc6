import type { Section } from '../section';

export default {
  order: 60,
  title: { en: 'Statements', zh: '结算单' },
  group: 'billing',
  service: 'records',
  role: 'read',
  // The demo's days end without statements.
  listed: ({ isDemo }) => !isDemo,
  load: async () => (await import('./StatementsView')).StatementsView,
} satisfies Section;

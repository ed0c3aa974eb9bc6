import type { Section } from '../section';

export default {
  order: 99,
  title: { en: 'Set up', zh: '开通' },
  group: 'claim',
  service: 'identity',
  // Only the link that `calx up` prints leads here.
  listed: () => false,
  load: async () => (await import('./ClaimView')).ClaimView,
} satisfies Section;

import type { Section } from '../section';

export default {
  order: 0,
  title: { en: 'Tour', zh: '导览' },
  needsTour: true,
  load: async () => (await import('./TourView')).TourView,
} satisfies Section;

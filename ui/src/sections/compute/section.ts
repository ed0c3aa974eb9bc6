import type { Section } from '../section';

export default {
  order: 8,
  title: { en: 'Compute', zh: '算力' },
  service: 'grid',
  load: async () => (await import('../../screens/compute/ComputeView')).ComputeView,
} satisfies Section;

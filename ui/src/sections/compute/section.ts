import type { Section } from '../section';

export default {
  order: 8,
  title: { en: 'Compute', zh: '算力' },
  pages: {
    rent: { en: 'Rent', zh: '租用' },
    instances: { en: 'Instances', zh: '实例' },
    leases: { en: 'Your leases', zh: '我的租约' },
    book: { en: 'Lease book', zh: '租约订单簿' },
    convert: { en: 'From hedge to machine', zh: '套保转租约' },
    requests: { en: 'Price requests', zh: '客户询价' },
    contracts: { en: 'Contracts', zh: '长期合同' },
    provide: { en: 'Provide', zh: '出租' },
  },
  service: 'grid',
  load: async () => (await import('../../screens/compute/ComputeView')).ComputeView,
} satisfies Section;

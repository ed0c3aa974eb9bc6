import { expect, it } from 'vitest';
import { freeGpus } from '../../src/screens/compute/freeGpus';

it('counts the GPUs of a running offer once', () => {
  const cluster = { capacity: 16, available: 12 };
  const itsRunningOffer = { capacity: 0, available: 8 };
  const otherCluster = { capacity: 8, available: 3 };
  expect(freeGpus([itsRunningOffer, cluster, otherCluster])).toBe(15);
});

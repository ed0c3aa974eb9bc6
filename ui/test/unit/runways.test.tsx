import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { type Runway, Runways } from '../../src/sections/machines/Runways';
import { show } from './showWithAnswers';

it('names the first limit of a workload, and says when money is enough', async () => {
  const until_s = Date.UTC(2027, 0, 20, 12) / 1000;
  const runway: Runway = {
    workload: 'train',
    lease_id: 1,
    per_hour: 2,
    until_s,
    limit: 'budget',
    budget_until_s: until_s,
  };
  show(() => <Runways runways={[runway]} />, {});
  expect((await screen.findByText(/\(Budget\)/)).textContent).toContain('20');
  await screen.findByText('enough');
});

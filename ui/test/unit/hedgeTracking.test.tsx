import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { TrackingFacts } from '../../src/screens/hedge/Tracking';
import { show } from './showWithAnswers';

it('an index that has missed the rise warns and leads to a firm contract', async () => {
  const own = { days: 12, rent_change: 0.5, index_change: 0, error: 0.2 };
  show(() => <TrackingFacts tracking={{ trade_weight: 0, own, warning: 'own_rents' }} hasContracts />, {});
  await screen.findByText(/Your rents changed by 50% over 12 fixings, and the index by 0%/);
  expect(screen.getByRole('link', { name: /firm contract/ }).getAttribute('href')).toBe('#machines/months');
  expect(screen.getByTestId('tracking').textContent).toMatch(/^Fix the rent itself/);
});

it('names a product that fits, and the evidence of the slope', async () => {
  const slope = { yearly_change: -0.05, index_trend: 0, weeks: 12, term_trend: -0.25 };
  const tracking = { warning: 'list_prices', fitting_product: 'H100RENT', slope } as const;
  show(() => <TrackingFacts tracking={tracking} hasContracts />, {});
  await screen.findByText(/The index of H100RENT fits better/);
  await screen.findByText(/change by .5% a year.*over 12 weeks is 0%.*imply .25%/);
  expect(screen.queryByRole('link')).toBeNull();
});

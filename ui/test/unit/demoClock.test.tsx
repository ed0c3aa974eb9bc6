import { fireEvent, render, screen } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { DemoClock } from '../../src/screens/desk/DemoClock';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';
import type { DemoPace } from '../../src/services/venue/venueService';

function show(pace: DemoPace | null, status = 'signedIn') {
  const setPace = vi.fn(() => Promise.resolve());
  const exchange = {
    venue: { store: createStore(() => ({ pace })), setPace },
    session: { store: createStore(() => ({ status, scopes: ['trade'] })) },
  } as unknown as Exchange;
  render(
    <ExchangeContext value={exchange}>
      <DemoClock />
    </ExchangeContext>,
  );
  return setPace;
}

describe('the clock of a demo', () => {
  it('is paused, set and skipped by who has signed in', () => {
    const setPace = show({ dayMs: 60_000, paused: false, skipping: false });
    fireEvent.click(screen.getByText('Pause'));
    fireEvent.click(screen.getByText('Skip to expiry'));
    fireEvent.change(screen.getByLabelText('Length of a business day'), { target: { value: '10000' } });
    expect(setPace.mock.calls).toEqual([[{ paused: true }], [{ skip_to_expiry: true }], [{ day_ms: 10_000 }]]);
  });

  it('is nowhere on a venue whose time nobody sets, nor for who only watches', () => {
    show(null);
    show({ dayMs: 60_000, paused: false, skipping: false }, 'signedOut');
    expect(screen.queryByTestId('demo-clock')).toBeNull();
  });
});

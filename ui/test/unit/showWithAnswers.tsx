import { render } from '@testing-library/react';
import type { ComponentType } from 'react';
import { vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';

/** @param answers by the method's last name */
export function show(
  View: ComponentType,
  answers: Record<string, object>,
  scopes = ['read', 'trade', 'manage'],
  services = {},
  signer: object | null = null,
) {
  const call = vi.fn((method: string) => Promise.resolve(answers[method.split(/[./]/).at(-1)!] ?? {}));
  const exchange = {
    api: { call },
    session: { store: createStore(() => ({ scopes })) },
    operator: {
      store: createStore(() => ({ operator: signer })),
      signText: (text: string) => Promise.resolve(`signed: ${text}`),
    },
    services: createStore(() => ({ available: { grid: true, finance: false, supervision: true, ...services } })),
    overview: { withdrawals: () => Promise.resolve([]), proposals: () => Promise.resolve([]) },
    instruments: { store: createStore(() => ({ list: [] })) },
    link: createStore(() => ({ state: 'live' })),
    venue: { store: createStore(() => ({})) },
  } as unknown as Exchange;
  render(
    <ExchangeContext value={exchange}>
      <View />
    </ExchangeContext>,
  );
  return call;
}

import { act, fireEvent, render } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { isListed } from '../../src/sections/registry';
import { ExchangeContext } from '../../src/services/context';
import type { Exchange } from '../../src/services/exchange';
import { RpcError } from '../../src/services/rpc/RpcError';
import section from '../sample/section';

it('the sample section is listed only for a trader at a venue that runs its service', () => {
  const trader = { roles: ['trade'], services: { sample: true }, isDemo: false, hasMaker: false } as const;
  expect(isListed(section, trader)).toBe(true);
  expect(isListed(section, { ...trader, services: {} })).toBe(false);
  expect(isListed(section, { ...trader, roles: ['read'] })).toBe(false);
});

it('it reads the budget, follows its channel and shows a rejection', async () => {
  const call = vi.fn().mockResolvedValueOnce({ lots_left: 60 });
  const handlers = new Map<string, (data: unknown) => void>();
  const subscribe = (channel: string, handler: (data: unknown) => void) => {
    handlers.set(channel, handler);
    return () => void handlers.delete(channel);
  };
  const View = await section.load();
  const page = render(
    <ExchangeContext value={{ api: { call, subscribe } } as unknown as Exchange}>
      <View />
    </ExchangeContext>,
  );
  await page.findByText('60');

  act(() => handlers.get('user.sample.budget')!({ lots_left: 53 }));
  expect(page.getByRole('status').textContent).toBe('53');

  call.mockRejectedValueOnce(new RpcError(-32602, 'invalid_params', { param: 'lots', reason: 'must be at most 5' }));
  fireEvent.click(page.getByRole('button'));
  expect((await page.findByRole('alert')).textContent).toBe('lots: must be at most 5');
  expect(call).toHaveBeenLastCalledWith('private/sample.add_lots', { lots: 10 });

  page.unmount();
  expect(handlers.size).toBe(0);
});

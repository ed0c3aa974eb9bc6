import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import type { Trade } from '../../src/maker/desk';
import { Refusal } from '../../src/maker/line';
import { OwnMaker } from '../../src/maker/OwnMaker';
import { keepToken } from '../../src/maker/tokens';
import { TradesPanel } from '../../src/maker/TradesPanel';
import { createDemoMakerLine } from '../../src/services/maker/demoMakerLine';
import type { RpcClient } from '../../src/services/rpc/RpcClient';
import { RpcError, TIMED_OUT } from '../../src/services/rpc/RpcError';

afterEach(() => {
  sessionStorage.clear();
  vi.restoreAllMocks();
});

const trade = (number: number, timeMs: number, instrumentId: number, month: string, kind: Trade['kind']): Trade => ({
  number,
  timeMs,
  instrumentId,
  month,
  kind,
  strike: kind === 'HEDGE' ? null : 2.5,
  lots: number,
  price: 1,
  tick: 0.01,
});

test('who has traded with the maker sees that trade and the next hedge of its month first', () => {
  const trades = [
    trade(1, 500, 7, 'H100-08/07', 'CALL'),
    trade(2, 1_200, 7, 'H100-08/07', 'CALL'),
    trade(3, 1_200, 1, 'H100-08', 'HEDGE'),
    trade(4, 1_700, 2, 'B200-08', 'HEDGE'),
    trade(5, 1_700, 1, 'H100-08', 'HEDGE'),
    trade(6, 2_200, 1, 'H100-08', 'HEDGE'),
  ].toReversed();
  const lots = () => [...document.querySelectorAll('td:nth-child(4)')].map((cell) => Number(cell.textContent));
  const { rerender } = render(<TradesPanel trades={trades} watchers={[{ instrumentId: 7, timeMs: 1_000 }]} />);
  expect(lots()).toEqual([5, 2]);
  rerender(<TradesPanel trades={trades} watchers={[{ instrumentId: 7, timeMs: -60_000 }]} />);
  expect(lots()).toEqual([6, 5, 4, 3, 2, 1]);
  fireEvent.click(screen.getAllByRole('radio').at(-1)!);
  expect(lots()).toEqual([6, 5, 4, 3]);
});

test('a token goes to its own maker alone, and silence names what that maker must allow', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new TypeError('Failed to fetch'));
  keepToken('https://second.example', 'secret');
  render(<OwnMaker origins={['https://first.example']} />).unmount();
  expect(fetched).not.toHaveBeenCalled();

  await act(() => Promise.resolve(render(<OwnMaker origins={['https://first.example', 'https://second.example']} />)));
  expect(fetched.mock.calls.map(([url]) => url)).toEqual(['https://second.example/api/desk']);
  expect(screen.getByRole('alert').textContent).toContain(`page.origins = ["${location.origin}"]`);
});

test("the demo's maker refuses in its own words, and no answer is no refusal", async () => {
  const call = vi
    .fn()
    .mockRejectedValueOnce(new RpcError(-32602, 'Invalid params', { param: 'parameters', reason: 'lots must be' }))
    .mockRejectedValueOnce(new RpcError(TIMED_OUT, 'no answer'));
  const line = createDemoMakerLine({ call } as unknown as RpcClient);
  await expect(line.change('', { lots: 'x' })).rejects.toEqual(new Refusal(-32602, 'lots must be'));
  await expect(line.change('', { lots: '5' })).rejects.not.toBeInstanceOf(Refusal);
});

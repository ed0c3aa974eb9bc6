import { readdirSync, readFileSync } from 'node:fs';
import { act, fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import type { Month, Series } from '../../src/maker/desk';
import { DutiesPanel } from '../../src/maker/DutiesPanel';
import { GridPanel } from '../../src/maker/GridPanel';
import { MakerPage } from '../../src/maker/MakerPage';
import { ParametersPanel } from '../../src/maker/ParametersPanel';
import { parameterTexts } from '../../src/maker/parameterTexts';
import { SmilePanel } from '../../src/maker/SmilePanel';
import { Refusal } from '../../src/maker/line';

const type = (field: Element, value: string) => fireEvent.change(field, { target: { value } });
const submit = () => act(() => Promise.resolve(fireEvent.submit(document.querySelector('form')!)));

test('only edits are sent; they outlast new figures and a refusal', async () => {
  const onChange = vi.fn().mockRejectedValueOnce(new Refusal(400, 'lots must be whole')).mockResolvedValue(undefined);
  const { rerender } = render(<ParametersPanel parameters={{ lots: '10', 'hedge-cost': '1' }} onChange={onChange} />);
  const lots = screen.getByLabelText<HTMLInputElement>('Quote size, lots');
  type(lots, '1.5');
  type(document.querySelector('textarea')!, 'greeks.calls = sign == 1.0 ? vega : 0.0\n');
  rerender(<ParametersPanel parameters={{ lots: '10', 'hedge-cost': '2' }} onChange={onChange} />);
  await submit();
  expect(onChange).toHaveBeenCalledWith({ lots: '1.5', 'greeks.calls': 'sign == 1.0 ? vega : 0.0' });
  expect(screen.getByRole('alert').textContent).toBe('lots must be whole');
  expect(lots.value).toBe('1.5');

  await submit();
  expect(screen.queryByRole('alert')).toBeNull();
  expect(lots.value).toBe('10');
});

test('every parameter that the maker writes has a label in words', () => {
  const source = ['Parameters', 'TacticsParameters']
    .map((name) => readFileSync(`../trading/maker/src/main/java/org/calx/maker/${name}.java`, 'utf8'))
    .join('');
  const keys = [...source.matchAll(/put\.accept\("([a-z.-]+)",/g)].map(([, key]) => key ?? '');
  expect(keys.length).toBeGreaterThan(30);
  expect(Object.keys(parameterTexts.en)).toEqual(expect.arrayContaining(keys));

  render(<ParametersPanel parameters={{ 'limits.loss.most': '5', 'new-key': '1' }} onChange={vi.fn()} />);
  expect(screen.getByLabelText<HTMLInputElement>('Limit: Loss today').value).toBe('5');
  expect(screen.getByLabelText<HTMLInputElement>('new-key').value).toBe('1');
});

test('a link signs in, and its token leaves the address', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response('[]'));
  location.hash = '#token=a%2Bb';
  const { unmount } = await act(() => Promise.resolve(render(<MakerPage />)));
  expect(fetched.mock.calls[0]![1]!.headers).toEqual({ Authorization: 'Bearer a+b' });
  expect(location.hash).toBe('');
  unmount();
  fetched.mockRestore();
});

test('moves and duties are shares, shown in per cent', () => {
  const duty = { product: 'H100', options: true, kept: false, quoted: 0.75, owed: 0.8, requests: 5, answers: 4 };
  expect(render(<DutiesPanel duties={[duty]} />).container.textContent).toMatch(/75(\.0+)?%80(\.0+)?%4 \/ 5/);
  expect(
    render(<GridPanel cells={[{ price: -0.2, volatility: 0.1, days: 1, gain: -7 }]} />).container.textContent,
  ).toContain('-20.0%1+10.0-7');
});

test('the smile of a single strike has the quote of the option out of the money', () => {
  const series = (call: boolean, volatility: number): Series => ({
    strike: 2,
    call,
    lots: 0,
    value: 0.1,
    fitted: 0.6,
    volatility: 0.6,
    marked: null,
    bid: { price: 0.1, lots: 1, volatility },
    ask: null,
  });
  const month: Month = {
    name: 'H100',
    open: true,
    forward: 2.5,
    tick: 0.01,
    lots: 0,
    greeks: {},
    options: [series(true, 0.4), series(false, 0.55)],
  };
  const { container } = render(<SmilePanel month={month} />);
  expect([...container.querySelectorAll('title')].map((title) => title.textContent.split(' ')[1])).toEqual(['55.0%']);
  expect(container.innerHTML).not.toContain('NaN');
});

test.each(readdirSync('src/maker').filter((name) => name.endsWith('Panel.tsx')))('%s explains itself', (name) => {
  expect(readFileSync(`src/maker/${name}`, 'utf8')).toContain('about={texts.about.');
});

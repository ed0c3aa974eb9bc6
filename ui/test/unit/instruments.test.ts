import { beforeEach, describe, expect, it } from 'vitest';
import { createInstrumentsService } from '../../src/services/instruments/instrumentsService';
import {
  DEMO_MIN_LIFE_MS,
  openingContract,
  parseInstrument,
  successorOf,
} from '../../src/services/instruments/Instrument';
import { byMonth } from '../../src/services/instruments/months';
import type { RpcClient } from '../../src/services/rpc/RpcClient';
import { RpcError } from '../../src/services/rpc/RpcError';
import type { Wire } from '../../src/services/wire';

const listed = (name: string, expiry: number) => ({
  instrument_name: name,
  base_currency: name.split('-')[0],
  tick_size: 0.01,
  expiration_timestamp: expiry,
});

/** A service whose exchange lists one answer after the other, and tells of one contract what `told` says. */
const serving = (lists: object[][], told: () => Promise<object> = () => Promise.reject(new Error('unreachable'))) => {
  const call = (method: string) =>
    method === 'public/get_instrument' ? told() : Promise.resolve(lists.length > 1 ? lists.shift() : lists[0]);
  return createInstrumentsService({ call } as unknown as RpcClient);
};

beforeEach(() => sessionStorage.clear());

describe('listed contracts', () => {
  it('that did not change stay the same objects, so that nothing that shows them starts over', async () => {
    const service = serving([[listed('H100-1', 1)], [listed('H100-1', 1), listed('H100-2', 2)]]);
    await service.reload();
    const known = service.store.getState().byName['H100-1'];
    await service.reload();
    expect(service.store.getState().byName['H100-1']).toBe(known);
    expect(service.store.getState().list).toHaveLength(2);
  });
});

it('who has chosen nothing begins with the nearest month that trades for another week', () => {
  const at = (day: string) => Date.parse(`2026-${day}`);
  const names = ['H100-31JUL26', 'H100-10AUG26-31AUG26', 'H100-31AUG26'];
  const ends = ['07-31', '08-31', '08-31'].map(at);
  const list = names.map((name, index) => parseInstrument(listed(name, ends[index]!))!);
  expect(openingContract(list, at('07-29'))?.name).toBe('H100-31AUG26');
  expect(openingContract(list, at('07-10'))?.name).toBe('H100-31JUL26');
  expect(openingContract(list, at('08-30'))?.name).toBe('H100-31JUL26');
  expect(openingContract(list, at('07-20'), DEMO_MIN_LIFE_MS)?.name).toBe('H100-31AUG26');
  expect(openingContract(list, null)?.name).toBe('H100-31JUL26');
});

describe('an option or a spread', () => {
  it('stands in no list, is asked for where it is needed, and then stays known', async () => {
    const call = { ...listed('H100-1-3-C', 1), kind: 'option' };
    const service = serving([[listed('H100-1', 1), call]], () => Promise.resolve(call));
    await service.reload();
    expect(Object.keys(service.store.getState().byName)).toEqual(['H100-1']);
    await service.select('H100-1-3-C');
    await service.select('H100-1');
    await service.reload();
    expect(service.store.getState().byName['H100-1-3-C']).toMatchObject({ kind: 'option' });
    expect(service.store.getState().list).toHaveLength(1);
  });
});

describe('a chosen contract that is listed no more', () => {
  const [front, next, power] = [listed('H200-1', 1), listed('H200-2', 2), listed('DEBASE-1', 1)];
  const lists = () => [
    [front, next, power],
    [next, power],
  ];
  const chosen = ({ store }: ReturnType<typeof serving>) => store.getState().byName[store.getState().selected!];

  const expiring = async (told?: () => Promise<object>) => {
    const service = serving(lists(), told);
    await service.reload();
    await service.select('H200-1');
    await service.reload();
    return service;
  };

  it('stays the chosen one, expired, and stands in no list of what trades', async () => {
    const service = await expiring(() => Promise.resolve({ ...front, is_active: false }));
    expect(chosen(service)).toMatchObject({ name: 'H200-1', expired: true });
    expect(service.store.getState().list.map(({ name }) => name)).toEqual(['H200-2', 'DEBASE-1']);
    const known = chosen(service);
    await service.reload();
    expect(chosen(service)).toBe(known);
  });

  it('is expired where the exchange has forgotten it, and not where the exchange cannot be asked', async () => {
    const forgotten = await expiring(() => Promise.reject(new RpcError(-32602, 'Invalid params')));
    expect(chosen(forgotten)).toMatchObject({ name: 'H200-1', expired: true });
    expect(chosen(await expiring())).toMatchObject({ name: 'H200-1', expired: false });
  });

  it('is still the chosen one after the page was loaded again', async () => {
    await expiring(() => Promise.resolve({ ...front, is_active: false }));
    const again = serving([[next, power]], () => Promise.resolve({ ...front, is_active: false }));
    await again.reload();
    expect(chosen(again)).toMatchObject({ name: 'H200-1', expired: true });
  });

  it('is followed by the next month of its product, else by the first of all', () => {
    const of = (...wires: object[]) => wires.map((wire) => parseInstrument(wire as Wire)!);
    const [expired] = of(front);
    expect(successorOf(expired!, of(power, next))?.name).toBe('H200-2');
    expect(successorOf(expired!, of(power))?.name).toBe('DEBASE-1');
    expect(successorOf(expired!, [])).toBeNull();
  });
});

describe('the grid of months', () => {
  it('puts the months of all products together, whatever their last days are', () => {
    const of = (name: string, expiry: string) => parseInstrument(listed(name, Date.parse(expiry)) as Wire)!;
    const lines = byMonth([
      of('H100-30OCT26', '2026-10-30'),
      of('H100-Q1.27', '2026-12-31'),
      of('DEBASE-31OCT26', '2026-10-31'),
      of('DEBASE-30SEP26', '2026-09-30'),
    ]);
    expect(lines.map(({ key, name, byProduct }) => [key, name, [...byProduct.keys()]])).toEqual([
      ['2026-09', null, ['DEBASE']],
      ['2026-10', null, ['H100', 'DEBASE']],
      ['Q1.27', 'Q1.27', ['H100']],
    ]);
  });

  it('has a line of its own for the rest of a month', () => {
    const rest = { ...listed('H100.19OCT-30OCT26', Date.parse('2026-10-30')), price_index: 'H100' };
    const lines = byMonth([rest, listed('H100-30OCT26', 0)].map((wire) => parseInstrument(wire)!));
    expect(lines.map(({ name, byProduct }) => [name, [...byProduct.keys()]])).toEqual([
      [null, ['H100']],
      ['19OCT-30OCT26', ['H100']],
    ]);
  });
});

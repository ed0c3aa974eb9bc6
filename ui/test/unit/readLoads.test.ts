import { describe, expect, it } from 'vitest';
import { decode, readLoads, readMonth } from '../../src/screens/hedge/readLoads';

describe('a file of loads', () => {
  it('is read as spreadsheets save it', () => {
    const needs = [
      { month: '2026-10', hours: 5_000 },
      { month: '2026-11', hours: 7_500.5 },
    ];
    for (const text of [
      '\uFEFFmonth,GPU-hours\r\n2026-10,"5,000"\r\n2026-11,7500.5\r\n',
      'Stunden;Monat\n5.000;10/2026\n7.500,5;11/2026',
      'Oct 2026\t5000\nNov 2026\t7500.5\n\n',
      '01.10.2026;2000\n01.10.2026;3000\n30.11.2026;7500,5',
    ]) {
      expect(readLoads(text)).toEqual({ needs, unread: [] });
    }
  });

  it('takes the hours by the header, and never guesses between numbers', () => {
    for (const text of [
      'month,GPUs,GPU-hours,budget\n2026-10,64,47616,120000',
      'price per GPU-hour,month,gpu_hours\n2.5,2026-10,47616',
      'month,GPUs,hours\n2026-10,64,744',
      'month,budget,GPUs\n2026-10,120000,64',
      '月份,卡数,卡时\n2026-10,64,47616',
    ]) {
      expect(readLoads(text).needs).toEqual([{ month: '2026-10', hours: 47_616 }]);
    }
    expect(readLoads('month,a,b\n2026-10,64,47616')).toEqual({ needs: [], unread: [2] });
  });

  it('says which lines hold no month with a number', () => {
    expect(readLoads('a,b\nOctober,5\n2026-10,many\n2026-10,5')).toEqual({
      needs: [{ month: '2026-10', hours: 5 }],
      unread: [2, 3],
    });
  });

  it('knows a month in many shapes, and no month in two', () => {
    const october = [
      '2026-10',
      '2026/10/31',
      '2026年10月',
      '10.2026',
      '1/10/2026',
      '10/1/2026',
      '10/31/2026',
      'Oct-26',
    ];
    expect(october.map(readMonth)).toEqual(october.map(() => '2026-10'));
    expect(['05/10/2026', '2026-13', 'Foo 26', '5000', ''].map(readMonth)).toEqual(Array(5).fill(null));
  });

  it('may be in UTF-16 or in the Chinese encoding', () => {
    expect(decode(new Uint8Array([0xff, 0xfe, 0x31, 0, 0x08, 0x67]))).toBe('1月');
    expect(decode(new Uint8Array([0x31, 0xd4, 0xc2]))).toBe('1月');
  });
});

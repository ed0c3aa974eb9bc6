import { expect, it } from 'vitest';
import { createFormat } from '../../src/format/format';

it.each(['en', 'zh'] as const)('what rounds to zero has no sign in %s', (language) => {
  const { lots, money, share, compact, percent } = createFormat(language);
  expect([lots, money, share, compact, percent].map((format) => format(-0.001))).toEqual([
    '0',
    '0.00',
    '0%',
    '0',
    '0.00%',
  ]);
  expect(money(-0.01)).toBe('-0.01');
});

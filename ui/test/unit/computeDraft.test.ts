import { describe, expect, it } from 'vitest';
import { draftOfMonth } from '../../src/screens/compute/draft';

describe('a hedged month as machines', () => {
  const now = Date.parse('2027-01-15T12:00Z');

  it('runs around the clock from the first of the month', () => {
    expect(draftOfMonth('H100', '2027-02', 5_110, now)).toMatchObject({
      gpus: '8',
      hours: '672',
      start: '2027-02-01T00:00',
    });
  });

  it('starts now if the month has begun, with at least one GPU', () => {
    expect(draftOfMonth('H100', '2027-01', 100, now)).toMatchObject({ gpus: '1', hours: '744', start: '' });
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Key } from '../../src/services/account/session';
import { shareSession } from '../../src/services/account/tabs';

const ADA = { clientId: 'ps-ada', secret: 'a' };
const BOB = { clientId: 'ps-bob', secret: 'b' };
let channels: Channel[];

class Channel {
  onmessage?: (event: { data: unknown }) => void;

  constructor() {
    channels.push(this);
  }

  postMessage(data: unknown) {
    channels.filter((other) => other !== this).forEach((other) => other.onmessage?.({ data }));
  }
}

/** What a page borrows when it loads. */
function load(own: Key | null, { fragment = '#home', isNewTab = true } = {}): Key[] {
  const borrowed: Key[] = [];
  if (isNewTab) sessionStorage.clear();
  window.location.hash = fragment;
  shareSession({ lend: () => own, borrow: (key) => void borrowed.push(key) });
  vi.runAllTimers();
  return borrowed;
}

describe('a new tab', () => {
  beforeEach(() => {
    channels = [];
    vi.useFakeTimers();
    vi.stubGlobal('BroadcastChannel', Channel);
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  it('takes the session on which the open tabs agree', () => {
    const earlier = load(null);
    load(ADA);
    load(ADA);
    expect(load(null)).toEqual([ADA]);
    expect(earlier).toEqual([]);
    load(BOB);
    expect(load(null)).toEqual([]);
  });

  it('takes none for an invitation, or when it is loaded again', () => {
    load(ADA);
    expect(load(null, { fragment: '#signin' })).toEqual([]);
    expect(load(null, { isNewTab: false })).toEqual([]);
  });
});

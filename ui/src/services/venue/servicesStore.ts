import { createStore } from 'zustand/vanilla';
import type { ChannelHub } from '../rpc/ChannelHub';
import { isWire, str } from '../wire';

/** Which services the venue has, and whether each is available; null until the gateway has said. */
export function createServicesStore(hub: ChannelHub) {
  const store = createStore<{ available: Record<string, boolean> | null }>(() => ({ available: null }));
  hub.subscribe('calx.services', (data) => {
    const rows = Array.isArray(data) ? data.filter(isWire) : [];
    store.setState({ available: Object.fromEntries(rows.map((row) => [str(row.name) ?? '', row.available === true])) });
  });
  return store;
}

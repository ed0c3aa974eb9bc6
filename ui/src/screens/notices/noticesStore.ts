import { createStore } from 'zustand/vanilla';

export interface Notice {
  id: number;
  text: string;
  tone: 'buy' | 'sell' | 'warn';
  /** Cancels the pending action that the notice is about. */
  onCancel?: () => void;
}

const KEPT = 4;
const SHOWN_MS = 7_000;
let lastId = 0;

/** Messages that come and go: fills, refusals, the loss and return of the connection. */
export const notices = createStore<{ list: Notice[] }>(() => ({ list: [] }));

export function notify(text: string, tone: Notice['tone']): void {
  const notice: Notice = { id: ++lastId, text, tone };
  notices.setState(({ list }) => ({
    list: [...list, notice].filter(({ onCancel }, at, all) => onCancel || at >= all.length - KEPT),
  }));
  setTimeout(() => dismiss(notice.id), SHOWN_MS);
}

/** Shows a notice with a button that cancels a pending action. It stays until `dismiss` gets the returned id. */
export function notifyPending(text: string, onCancel: () => void): number {
  const notice: Notice = { id: ++lastId, text, tone: 'warn', onCancel };
  notices.setState(({ list }) => ({ list: [...list, notice] }));
  return notice.id;
}

export function dismiss(id: number): void {
  notices.setState(({ list }) => ({ list: list.filter((notice) => notice.id !== id) }));
}

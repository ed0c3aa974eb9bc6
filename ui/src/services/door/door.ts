import { createStore } from 'zustand/vanilla';
import { SECTIONS } from '../../sections/registry';

const DOORS = [...SECTIONS.keys()];

/** The name of a section. */
export type Door = string;

const STORED_AS = 'calx.door';
/** Kept in the browser since before there were doors: who has them knows the trading view. */
const SETTINGS = 'calx.settings';

/** Sections that have been renamed, whose links keep working. */
const RENAMED: Partial<Record<string, string>> = { '#analytics': '#markets' };

/** Pages that have moved to another section. */
const MOVED: Partial<Record<string, string>> = { '#security/banks': '#billing/withdraw' };

const partsOf = (fragment: string): string[] => (MOVED[fragment] ?? fragment).split('/');

/** The door that an address names, as in `#trade` or `#compute/leases/7`. */
export function doorOf(fragment: string): Door | null {
  const [asked = ''] = partsOf(fragment);
  return DOORS.find((name) => `#${name}` === (RENAMED[asked] ?? asked)) ?? null;
}

const pathOf = (fragment: string): string[] => (doorOf(fragment) ? partsOf(fragment).slice(1) : []);

/** The door to open: the one in the address, else the one used last; newcomers learn first what the market is for. */
export function firstDoor(fragment: string, stored: string | null, knowsPage: boolean): Door {
  return doorOf(fragment) ?? DOORS.find((name) => name === stored) ?? (knowsPage ? 'trade' : 'hedge');
}

const entered = firstDoor(
  window.location.hash,
  localStorage.getItem(STORED_AS),
  localStorage.getItem(SETTINGS) !== null,
);

export const door = createStore<{ open: Door; path: string[] }>(() => ({
  open: entered,
  path: pathOf(window.location.hash),
}));

const remember = ({ open }: { open: Door }) => localStorage.setItem(STORED_AS, open);
remember(door.getState());
door.subscribe(remember);

// Doors are links, so that they can be kept as bookmarks and the browser's way back leads through them.
window.addEventListener('hashchange', () => {
  const { hash } = window.location;
  const open = doorOf(hash) ?? (hash === '' ? entered : null);
  if (!open) return;
  door.setState({ open, path: pathOf(hash) });
  window.scrollTo(0, 0);
});

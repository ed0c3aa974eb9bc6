import { createStore } from 'zustand/vanilla';
import { SECTIONS } from '../../sections/registry';

const DOORS = [...SECTIONS.keys()];

/** The name of a section. */
export type Door = string;

const STORED_AS = 'calx.door';
/** Kept in the browser since before there were doors: who has them knows the trading view. */
const SETTINGS = 'calx.settings';

/** The door that an address names, as in `#trade`. */
export const doorOf = (fragment: string): Door | null => DOORS.find((name) => fragment === `#${name}`) ?? null;

/** The door to open: the one in the address, else the one used last; newcomers learn first what the market is for. */
export function firstDoor(fragment: string, stored: string | null, knowsPage: boolean): Door {
  return doorOf(fragment) ?? DOORS.find((name) => name === stored) ?? (knowsPage ? 'trade' : 'hedge');
}

const entered = firstDoor(
  window.location.hash,
  localStorage.getItem(STORED_AS),
  localStorage.getItem(SETTINGS) !== null,
);

export const door = createStore<{ open: Door }>(() => ({ open: entered }));

const remember = ({ open }: { open: Door }) => localStorage.setItem(STORED_AS, open);
remember(door.getState());
door.subscribe(remember);

// Doors are links, so that they can be kept as bookmarks and the browser's way back leads through them.
window.addEventListener('hashchange', () => {
  const { hash } = window.location;
  const open = doorOf(hash) ?? (hash === '' ? entered : null);
  if (open) door.setState({ open });
});

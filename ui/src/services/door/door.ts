import { createStore } from 'zustand/vanilla';
import { SECTIONS } from '../../sections/registry';

const DOORS = [...SECTIONS.keys()];

/** The name of a section. */
export type Door = string;

const STORED_AS = 'calx.door';
/** Kept in the browser since before there were doors: who has them knows the trading view. */
const SETTINGS = 'calx.settings';

/** Where the addresses of earlier releases lead. The first that fits applies, and the rest of the address is kept. */
const MOVED: [old: RegExp, now: string][] = [
  [/^#analytics\b/, '#markets'],
  [/^#security\/banks\b/, '#billing/withdraw'],
  [/^#compute\/(instances|leases)\/?$/, '#machines'],
  [/^#compute\/rent\b/, '#machines/period'],
  [/^#compute\/contracts\b/, '#machines/months'],
  [/^#compute\/convert\b/, '#convert'],
  [/^#compute\/provide\b/, '#provide'],
  [/^#compute\/requests\b/, '#provide/requests'],
  [/^#compute\b/, '#machines'],
];

function partsOf(fragment: string): string[] {
  const move = MOVED.find(([old]) => old.test(fragment));
  return (move ? fragment.replace(...move) : fragment).split('/');
}

/** The door that an address names, as in `#trade` or `#machines/leases/7`. */
export function doorOf(fragment: string): Door | null {
  const [asked] = partsOf(fragment);
  return DOORS.find((name) => `#${name}` === asked) ?? null;
}

/** What follows the door in an address. */
export const pathOf = (fragment: string): string[] => (doorOf(fragment) ? partsOf(fragment).slice(1) : []);

/** The door to open: the one in the address, else the one used last; newcomers learn first what the market is for. */
export function firstDoor(fragment: string, stored: string | null, knowsPage: boolean): Door {
  return doorOf(fragment) ?? doorOf(`#${stored}`) ?? (knowsPage ? 'trade' : 'hedge');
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

function remember({ open }: { open: Door }): void {
  // A real venue may later run at the demo's address.
  if (!SECTIONS.get(open)?.needsTour) localStorage.setItem(STORED_AS, open);
}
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

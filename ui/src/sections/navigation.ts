import { isListed, obstacleOf, SECTIONS } from './registry';
import type { Section, Translated, Visitor } from './section';

export interface Link {
  name: string;
  href: string;
  title: Translated<string>;
  isOpen: boolean;
}

const CONSOLE = { en: 'Console', zh: '控制台' };
const EXCHANGE = { en: 'Back to the exchange', zh: '返回交易所' };

/** The names of the section's pages that this visitor has. */
const pagesOf = ({ pages = {} }: Section, visitor: Visitor): string[] =>
  Object.keys(pages).filter((name) => pages[name]!.listed?.(visitor) ?? true);

/** The page that an address asks for, or else the section's first; '' if it has no pages. */
export function pageOf(section: Section, visitor: Visitor, asked?: string): string {
  const names = pagesOf(section, visitor);
  return names.find((name) => name === asked) ?? names[0] ?? '';
}

/** Every link of the header, for a visitor who has this page of this section open. */
export function navigationOf(visitor: Visitor, open: string, askedPage?: string) {
  const shown = [...SECTIONS].filter(
    ([name, section]) => isListed(section, visitor) || (name === open && obstacleOf(section, visitor) === null),
  );
  const openGroup = SECTIONS.get(open)?.group ?? open;
  const inConsole = openGroup === 'console';
  const inGroup = (group: string) => shown.filter(([name, section]) => (section.group ?? name) === group);
  const linkTo = ([name, { title }]: [string, Section]): Link => ({
    name,
    href: `#${name}`,
    title,
    isOpen: name === (inConsole ? open : openGroup),
  });
  const pageLinks = ([name, section]: [string, Section]): Link[] =>
    section.pages
      ? pagesOf(section, visitor).map((page) => ({
          name: page,
          href: `#${name}/${page}`,
          title: section.pages![page]!,
          isOpen: name === open && page === pageOf(section, visitor, askedPage),
        }))
      : [{ name, href: `#${name}`, title: section.title, isOpen: name === open }];
  const consoles = inGroup('console').map(linkTo);
  return {
    inConsole,
    main: inConsole ? consoles : shown.filter(([, { group }]) => !group).map(linkTo),
    /** The way into the console, or out of it. */
    other: inConsole
      ? [{ name: 'trade', href: '#trade', title: EXCHANGE, isOpen: false }]
      : consoles.slice(0, 1).map((link) => ({ ...link, title: CONSOLE })),
    tabs: (inConsole ? shown.filter(([name]) => name === open) : inGroup(openGroup)).flatMap(pageLinks),
    account: inGroup('account').flatMap(pageLinks),
  };
}

import { expect, it } from 'vitest';
import { isListed, obstacleOf, SECTIONS } from '../../src/sections/registry';
import type { Section, Visitor } from '../../src/sections/section';

const stranger: Visitor = { roles: [], services: {}, isDemo: false, hasMaker: false };
const listed = (visitor: Partial<Visitor>) =>
  [...SECTIONS].filter(([, section]) => isListed(section, { ...stranger, ...visitor })).map(([name]) => name);

it('lists what the visitor can use at this venue, in order', () => {
  expect(listed({})).toEqual(['hedge', 'trade', 'options']);
  expect(listed({ roles: ['read', 'trade'] })).toEqual(['hedge', 'trade', 'options', 'billing', 'settings']);
  expect(listed({ roles: ['operator'] })).toEqual(['hedge', 'trade', 'options', 'settings', 'operate']);
  expect(listed({ isDemo: true, hasMaker: true })).toEqual([
    'hedge',
    'trade',
    'options',
    'maker',
    'settings',
    'operate',
  ]);
});

it.each<[Partial<Visitor>, string | null, boolean]>([
  [{ services: null }, 'loading', false],
  [{ services: { loans: true }, roles: ['trade'] }, 'notOffered', false],
  [{ services: { grid: true }, roles: ['read'] }, 'needsKey', false],
  [{ services: { grid: false }, roles: ['trade'] }, 'unavailable', true],
  [{ services: { grid: true }, roles: ['trade'] }, null, true],
])("a service's section for %j", (visitor, obstacle, isShown) => {
  const section: Section = { ...SECTIONS.get('trade')!, service: 'grid', role: 'trade' };
  expect(obstacleOf(section, { ...stranger, ...visitor })).toBe(obstacle);
  expect(isListed(section, { ...stranger, ...visitor })).toBe(isShown);
});

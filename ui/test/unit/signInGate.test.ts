import { expect, it } from 'vitest';
import { pageOf } from '../../src/sections/navigation';
import { obstacleOf, SECTIONS } from '../../src/sections/registry';
import type { Visitor } from '../../src/sections/section';

const services = Object.fromEntries([...SECTIONS.values()].map(({ service }) => [service ?? 'identity', true]));
const stranger: Visitor = { roles: [], services, isDemo: false, hasMaker: false };

it('every address shows a signed-out visitor its own page, or asks to sign in', () => {
  const misled = [...SECTIONS].flatMap(([name, section]) =>
    Object.keys(section.pages ?? {})
      .filter((page) => !obstacleOf(section, stranger, page) && pageOf(section, stranger, page) !== page)
      .map((page) => `${name}/${page}`),
  );
  expect(misled).toEqual([]);
  expect(['inbox', 'venue'].map((page) => obstacleOf(SECTIONS.get('operate')!, stranger, page))).toEqual([
    'needsKey',
    null,
  ]);
});

import { act, render, screen } from '@testing-library/react';
import { lazy, Suspense } from 'react';
import { expect, it, vi } from 'vitest';
import { SectionBoundary } from '../../src/sections/SectionBoundary';

const Missing = lazy<() => null>(() => Promise.reject(new TypeError('Failed to fetch dynamically imported module')));

it('a section whose script is missing leaves the navigation and asks for a reload', async () => {
  const report = vi.fn();
  vi.stubGlobal('reportError', report);
  const page = (
    <>
      <nav>Trade</nav>
      <SectionBoundary>
        <Suspense>
          <Missing />
        </Suspense>
      </SectionBoundary>
    </>
  );
  await act(() => Promise.resolve(render(page)));
  expect(screen.getByRole('main').textContent).toContain('Reload the page');
  expect(screen.getByRole('navigation').textContent).toBe('Trade');
  expect(report).toHaveBeenCalledWith(expect.any(TypeError));
});

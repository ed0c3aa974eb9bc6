import { useEffect, useRef, type RefObject } from 'react';
import type { Strike } from '../../services/options/chain';
import { ROW_PX } from './useRowsInView';

/** The head of the table covers about two rows. */
const HEAD_PX = 2 * ROW_PX;

/** Scrolls a chain so that the future's price is in the middle: once for each `shown`, then the scrolling is the reader's. */
export function useOpenAtTheMoney(
  scrolledRef: RefObject<HTMLElement | null>,
  shown: string,
  strikes: readonly Strike[],
  underlying: number | null,
): void {
  const opened = useRef<string>(null);
  useEffect(() => {
    const element = scrolledRef.current;
    if (!element || underlying === null || opened.current === shown) return;
    opened.current = shown;
    const below = strikes.filter(({ strike }) => strike < underlying).length;
    element.scrollTop = below * ROW_PX - (element.clientHeight - HEAD_PX) / 2;
  });
}

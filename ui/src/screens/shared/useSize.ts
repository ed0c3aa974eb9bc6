import { useEffect, useState, type RefObject } from 'react';

function useSide(element: RefObject<HTMLElement | null>, side: 'width' | 'height'): number {
  const [size, setSize] = useState(0);
  useEffect(() => {
    if (!element.current) return;
    const observer = new ResizeObserver(([entry]) => setSize(entry?.contentRect[side] ?? 0));
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, side]);
  return size;
}

/** Height in pixels of an element, as it is laid out. */
export const useHeight = (element: RefObject<HTMLElement | null>): number => useSide(element, 'height');

export const useWidth = (element: RefObject<HTMLElement | null>): number => useSide(element, 'width');

import { useEffect, useState } from 'react';
import type { ParameterTexts, VenueDesk } from './desk';
import { Refusal, type MakerLine } from './line';

const ASK_EVERY_MS = 500;

/** Follows the maker at all its venues, and changes its parameters. */
export function useDesks(line: MakerLine, onWrongToken?: () => void) {
  const [desks, setDesks] = useState<VenueDesk[]>([]);
  const [lost, setLost] = useState(false);
  useEffect(() => {
    let ended = false;
    let timer: number | undefined;
    const follow = async () => {
      try {
        setDesks(await line.read());
        setLost(false);
      } catch (error) {
        if (error instanceof Refusal && error.status === 401 && !ended) return onWrongToken?.();
        setLost(true);
      }
      if (!ended) timer = window.setTimeout(() => void follow(), ASK_EVERY_MS);
    };
    void follow();
    return () => {
      ended = true;
      window.clearTimeout(timer);
    };
  }, [line, onWrongToken]);

  const change = async (venue: string, changes: ParameterTexts) => setDesks(await line.change(venue, changes));
  return { desks, lost, change };
}

import type { ParameterTexts, VenueDesk } from './desk';

const PATIENCE_MS = 5_000;

/** The way to a maker. Both answer with what it shows at all its venues, and fail with a `Refusal` if it says no. */
export interface MakerLine {
  read: () => Promise<VenueDesk[]>;
  change: (venue: string, changes: ParameterTexts) => Promise<VenueDesk[]>;
}

/** The maker has answered, and said no. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    reason: string,
  ) {
    super(reason);
  }
}

/** Straight to a maker's own process: the token goes nowhere else. */
export function lineTo(origin: string, token: string): MakerLine {
  const ask = async (path: string, init?: RequestInit) => {
    const answer = await fetch(origin + path, {
      ...init,
      headers: { Authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    if (!answer.ok) throw new Refusal(answer.status, (await answer.text()).trim());
    return (await answer.json()) as VenueDesk[];
  };
  return {
    read: () => ask('/api/desk'),
    change: (venue, changes) =>
      ask(`/api/parameters?venue=${venue}`, { method: 'POST', body: JSON.stringify(changes) }),
  };
}

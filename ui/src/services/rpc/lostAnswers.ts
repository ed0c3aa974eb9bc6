import { createStore } from 'zustand/vanilla';

export type LostResult = 'executed' | 'notExecuted' | 'unknown';

interface LostAnswers {
  /** The number of commands that the page is still asking about. */
  resolving: number;
  /** What became of the others, until the user dismisses it or sends another command. */
  results: LostResult[];
}

/** The commands whose answers were lost. Their forms may be closed before the result is known. */
export const lostAnswers = createStore<LostAnswers>(() => ({ resolving: 0, results: [] }));

export const clearLostResults = (): void => lostAnswers.setState({ results: [] });

import { createStore } from 'zustand/vanilla';
import { useExchange } from '../../services/context';
import type { Instrument } from '../../services/instruments/Instrument';
import { useAct } from '../blotter/useAct';
import { useOpening } from '../shared/useOpening';

/** The last request for quotes: for which contract, for how many lots, and until when it stands by the wall's clock. */
export const asked = createStore<{ name: string | null; lots: number; untilMs: number }>(() => ({
  name: null,
  lots: 0,
  untilMs: 0,
}));

/** Asks the market for prices; the ticket of the contract then shows what comes. */
export function useAskQuotes(): (instrument: Instrument, lots: number) => void {
  const { quotes } = useExchange();
  const act = useAct();
  const { whenOpen } = useOpening();
  return (instrument, lots) =>
    act(
      whenOpen(instrument, async () => {
        const standsMs = await quotes.ask(instrument, lots);
        asked.setState({ name: instrument.name, lots, untilMs: Date.now() + standsMs });
      }),
    );
}

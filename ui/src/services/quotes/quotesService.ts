import type { Instrument } from '../instruments/Instrument';
import type { RpcClient } from '../rpc/RpcClient';
import { isWire, num } from '../wire';

/** How long the market is asked. */
const STANDS_MS = 60_000;

/** Requests for quotes: everybody is asked for prices on both sides, and is not told who asks. Answers come in the book. */
export function createQuotesService(rpc: RpcClient) {
  return {
    /** Asks for so many lots. @returns how long the request stands, in milliseconds */
    async ask({ name }: Instrument, lots: number): Promise<number> {
      const answer = await rpc.call('private/calx.request_quote', {
        instrument_name: name,
        amount: lots,
        timeout: STANDS_MS,
      });
      if (!isWire(answer) || num(answer.expires_timestamp) === null)
        throw new Error('no answer to a request for quotes');
      return STANDS_MS;
    },
  };
}

import type { VenueDesk } from '../../maker/desk';
import { Refusal, type MakerLine } from '../../maker/line';
import type { RpcClient } from '../rpc/RpcClient';
import { asRpcError } from '../rpc/RpcError';

/** The way to a demo's maker, which the demo shows through the exchange's own API: it has no token. */
export const createDemoMakerLine = (rpc: RpcClient): MakerLine => ({
  read: () => rpc.call<VenueDesk[]>('public/calx.get_demo_maker'),
  change: (_, parameters) =>
    rpc.call<VenueDesk[]>('private/calx.set_demo_maker', { parameters }).catch((thrown: unknown) => {
      const error = asRpcError(thrown);
      throw error.isUnanswered ? error : new Refusal(error.code, error.reason ?? error.message);
    }),
});

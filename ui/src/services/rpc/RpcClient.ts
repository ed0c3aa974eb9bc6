import { Connection } from 'calx-exchange';
import { RpcError } from './RpcError';

export { SILENCE_LIMIT_MS, type LinkState } from 'calx-exchange';

/** The SDK's connection, with the page's errors and with plain numbers, which its views format and draw. */
export class RpcClient extends Connection {
  constructor(url: string, onLatency: (millis: number) => void = () => {}) {
    super(url, { onLatency, parse: JSON.parse, errorClass: RpcError });
  }
}

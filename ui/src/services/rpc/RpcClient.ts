import { Connection } from 'calx-exchange';
import { RpcError } from './RpcError';

export { SILENCE_LIMIT_MS, type LinkState } from 'calx-exchange';

/** Order ids can pass 2^53, so long ones stay text. */
const parse = (text: string): unknown =>
  JSON.parse(text.replace(/"order_ids?":[[\d,]+/g, (ids) => ids.replace(/\d{16,}/g, '"$&"')));

/** The SDK's connection, with the page's errors and with plain numbers, which its views format and draw. */
export class RpcClient extends Connection {
  constructor(url: string, onLatency: (millis: number) => void = () => {}) {
    super(url, { onLatency, parse, errorClass: RpcError });
  }
}

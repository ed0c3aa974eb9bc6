import { NOT_CONNECTED, RpcError as SdkError, TIMED_OUT, TOO_MANY_REQUESTS } from 'calx-exchange';
import { isWire, num, str, type Wire } from '../wire';

export { NOT_CONNECTED, TIMED_OUT, TOO_MANY_REQUESTS } from 'calx-exchange';

const BUSY = ['timed_out', 'too_many_requests', 'matching_engine_queue_full', 'retry', 'service_unavailable'];
const UNANSWERED = ['timed_out', 'internal_server_error'];

/** A refusal by the exchange, kept word for word, or a failure to reach it. */
export class RpcError extends SdkError {
  private get particulars(): Wire {
    return isWire(this.data) ? this.data : {};
  }

  /** The particulars the exchange attached, as text; empty when there are none. */
  get detail(): string {
    if (this.data === undefined || this.data === null) return '';
    if (typeof this.data === 'string') return this.data;
    if (typeof this.data !== 'object') return String(this.data);
    const { param, reason, text } = this.particulars;
    if (typeof reason !== 'string') return JSON.stringify(this.data);
    return [param, reason, text].filter((part) => typeof part === 'string').join(': ');
  }

  /** The last name in the path of the rejected parameter; null when the exchange names none. */
  get parameter(): string | null {
    return str(this.particulars.param)?.split('.').at(-1) ?? null;
  }

  /** The exchange's name for its reason, such as POSITION_LIMIT; null when it gives none. */
  get reason(): string | null {
    return str(this.particulars.reason);
  }

  /** What the account would come to, and what it may come to: in lots, or in money where there is a currency. */
  get limit(): { required: number; available: number; missing: number; currency: string | null } | null {
    const { required, available, missing, currency } = this.particulars;
    const [would, may, lacks] = [num(required), num(available), num(missing)];
    return would === null || may === null || lacks === null
      ? null
      : { required: would, available: may, missing: lacks, currency: str(currency) };
  }

  /** Whether the venue rejected the request because its deadline had passed. */
  get isExpired(): boolean {
    return this.reason === 'DEADLINE_PASSED';
  }

  /** Whether the venue was too slow or too busy to answer. */
  get isBusy(): boolean {
    return this.code === TIMED_OUT || this.code === TOO_MANY_REQUESTS || BUSY.includes(this.message);
  }

  /** Whether a request that was sent may have been executed in spite of this error. */
  get isUnanswered(): boolean {
    return (
      this.code === NOT_CONNECTED || this.code === TIMED_OUT || (UNANSWERED.includes(this.message) && !this.isExpired)
    );
  }

  /** The size in lots that the exchange would have accepted; null when it does not say. */
  get acceptableLots(): number | null {
    return num(this.particulars.acceptable_amount);
  }
}

/** A command may or may not have been executed, and the page could not find out. It must never be shown as a failure. */
export class UnknownResult extends RpcError {
  constructor({ code, message, data }: RpcError) {
    super(code, message, data);
  }
}

/** Anything thrown by a call, as an RpcError. */
export function asRpcError(error: unknown): RpcError {
  return error instanceof RpcError ? error : new RpcError(NOT_CONNECTED, String(error));
}

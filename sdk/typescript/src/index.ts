export type * from './api/index.js';
export { backoffMs } from './backoff.js';
export { ChannelHub, type ChannelEvents } from './ChannelHub.js';
export { Client, type ChannelData, type Params, type Result, type Stop } from './Client.js';
export { Connection, SILENCE_LIMIT_MS, type ConnectionOptions, type LinkState } from './Connection.js';
export * as decimal from './decimal.js';
export { isTransient, NOT_CONNECTED, OutcomeUnknown, RpcError, TIMED_OUT, TOO_MANY_REQUESTS } from './errors.js';
export { LocalBook } from './LocalBook.js';
export type { ClientOptions } from './Session.js';

// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
import type * as exchange from './exchange.js';
export type { exchange };
export type Methods = exchange.Methods;
export type Channels = exchange.Channels;

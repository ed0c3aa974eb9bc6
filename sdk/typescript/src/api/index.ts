// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
import type * as exchange from './exchange.js';
export type { exchange };
import type * as grid from './grid.js';
export type { grid };
import type * as records from './records.js';
export type { records };
export type Methods = exchange.Methods & grid.Methods & records.Methods;
export type Channels = exchange.Channels | grid.Channels | records.Channels;

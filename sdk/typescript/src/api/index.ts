// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
import type * as exchange from './exchange.js';
export type { exchange };
import type * as bridge from './bridge.js';
export type { bridge };
import type * as finance from './finance.js';
export type { finance };
import type * as grid from './grid.js';
export type { grid };
import type * as identity from './identity.js';
export type { identity };
import type * as records from './records.js';
export type { records };
import type * as supervision from './supervision.js';
export type { supervision };
export type Methods = exchange.Methods & bridge.Methods & finance.Methods & grid.Methods & identity.Methods & records.Methods & supervision.Methods;
export type Channels = exchange.Channels | bridge.Channels | finance.Channels | grid.Channels | identity.Channels | records.Channels | supervision.Channels;

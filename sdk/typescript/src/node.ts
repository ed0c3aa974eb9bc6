import WebSocket from 'ws';
import { Client as BaseClient } from './Client.js';
import type { ClientOptions } from './Session.js';

export * from './index.js';

/** The client for Node, which has no WebSocket of its own before version 22. */
export class Client extends BaseClient {
  constructor(url: string, clientId?: string, clientSecret?: string, options: ClientOptions = {}) {
    super(url, clientId, clientSecret, { WebSocket, ...options });
  }
}

import type { Connection } from './Connection.js';
import { isTransient, NOT_CONNECTED, type RpcError } from './errors.js';

type Handler = (data: unknown) => void;

/** What can happen to a subscription, besides its messages. */
export interface ChannelEvents {
  /** The gateway has accepted the subscription, now or again. */
  onSubscribed?: () => void;
  /** There is no such channel, or no room for it. */
  onRejected?: (error: RpcError) => void;
  /** The connection has broken. */
  onLost?: () => void;
  /** The channel runs again after messages may have been lost. Reload what you derived from it. */
  onGap?: () => void;
}

const CHANNELS_PER_REQUEST = 40;
const RETRY_MS = 1_000;

const isPrivate = (channel: string) => channel.startsWith('user.');

/**
 * Who listens to which channel. Subscribes on the first listener, unsubscribes after the last, and subscribes to
 * everything again after a reconnection. Private channels wait until the connection is authenticated.
 */
export class ChannelHub {
  private readonly handlers = new Map<string, Map<Handler, ChannelEvents>>();
  /** Channels that the gateway is known to have subscribed. */
  private readonly active = new Set<string>();
  private readonly interrupted = new Set<string>();
  private readonly retries = new Set<ReturnType<typeof setTimeout>>();
  private readonly wanted = new Set<string>();
  private readonly unwanted = new Set<string>();
  private flushing = false;
  private live = false;
  private authenticated = false;
  private readonly rpc: Connection;

  constructor(rpc: Connection) {
    this.rpc = rpc;
    rpc.onNotification((channel, data) => {
      this.announce(channel);
      this.handlers.get(channel)?.forEach((_, handler) => handler(data));
    });
    rpc.onState((state) => {
      this.live = state === 'live';
      this.authenticated = false;
      this.wanted.clear();
      this.unwanted.clear();
      this.retries.forEach(clearTimeout);
      this.retries.clear();
      for (const channel of this.active) this.interrupted.add(channel);
      this.active.clear();
      if (this.live) this.want([...this.handlers.keys()]);
      else this.handlers.forEach((listeners) => listeners.forEach((events) => events.onLost?.()));
    });
  }

  subscribe(channel: string, handler: Handler, events: ChannelEvents = {}): () => void {
    const known = this.handlers.get(channel);
    if (known) {
      known.set(handler, events);
      if (this.active.has(channel)) events.onSubscribed?.();
    } else {
      this.handlers.set(channel, new Map([[handler, events]]));
      this.want([channel]);
    }
    return () => this.remove(channel, handler);
  }

  /** Whether somebody listens already, so that a further listener is sent no snapshot. */
  has(channel: string): boolean {
    return this.handlers.has(channel);
  }

  /** Whether the gateway has accepted the subscription, and it is not being renewed. */
  isActive(channel: string): boolean {
    return this.active.has(channel);
  }

  /** Asks for the channel again, so that the exchange sends a fresh snapshot. */
  async resubscribe(channel: string): Promise<void> {
    this.active.delete(channel);
    await this.unsubscribe([channel]);
    if (this.handlers.has(channel)) this.want([channel]);
  }

  /** To be called once the connection is authenticated. */
  signedIn(): void {
    this.authenticated = true;
    this.want([...this.handlers.keys()].filter(isPrivate));
  }

  private remove(channel: string, handler: Handler): void {
    const handlers = this.handlers.get(channel);
    if (!handlers?.delete(handler) || handlers.size > 0) return;
    this.handlers.delete(channel);
    this.wanted.delete(channel);
    this.active.delete(channel);
    this.interrupted.delete(channel);
    this.unwanted.add(channel);
    this.want([]);
  }

  private unsubscribe(channels: string[]): Promise<unknown> {
    const scope = channels.some(isPrivate) ? 'private' : 'public';
    return this.rpc.call(`${scope}/unsubscribe`, { channels }).catch(() => {});
  }

  /** Collects the channels asked for and given up in one turn of the event loop into few requests. */
  private want(channels: string[]): void {
    for (const channel of channels) this.wanted.add(channel);
    if (this.flushing) return;
    this.flushing = true;
    queueMicrotask(() => {
      this.flushing = false;
      this.flush();
    });
  }

  private flush(): void {
    if (!this.live) return;
    // First, as a channel given up and asked for in one turn has to begin anew.
    const given = [...this.unwanted];
    this.unwanted.clear();
    for (const part of [given.filter(isPrivate), given.filter((channel) => !isPrivate(channel))]) {
      for (let from = 0; from < part.length; from += CHANNELS_PER_REQUEST) {
        void this.unsubscribe(part.slice(from, from + CHANNELS_PER_REQUEST));
      }
    }
    const ready = [...this.wanted].filter((channel) => this.authenticated || !isPrivate(channel));
    for (const channel of ready) this.wanted.delete(channel);
    this.send(
      'public/subscribe',
      ready.filter((channel) => !isPrivate(channel)),
    );
    this.send('private/subscribe', ready.filter(isPrivate));
  }

  private send(method: string, channels: string[]): void {
    for (let from = 0; from < channels.length; from += CHANNELS_PER_REQUEST) {
      const chunk = channels.slice(from, from + CHANNELS_PER_REQUEST);
      this.rpc.call(method, { channels: chunk }).then(
        (known) => {
          for (const channel of chunk) {
            if (!Array.isArray(known) || known.includes(channel)) this.confirm(channel);
            else this.send(method, chunk.length > 1 ? [channel] : []);
          }
        },
        (error: RpcError) => {
          if (error.code === NOT_CONNECTED) return;
          if (isTransient(error)) this.retry(chunk);
          // One unknown channel must not cost the others: ask for each by itself.
          else if (chunk.length > 1) chunk.forEach((channel) => this.send(method, [channel]));
          else chunk.forEach((channel) => this.reject(channel, error));
        },
      );
    }
  }

  private confirm(channel: string): void {
    const listeners = this.handlers.get(channel);
    if (!listeners || this.wanted.has(channel)) return;
    this.active.add(channel);
    this.announce(channel);
    for (const events of [...listeners.values()]) events.onSubscribed?.();
  }

  private announce(channel: string): void {
    if (!this.interrupted.delete(channel)) return;
    for (const events of [...(this.handlers.get(channel)?.values() ?? [])]) events.onGap?.();
  }

  private reject(channel: string, error: RpcError): void {
    // A service's channels are missing until a restarted gateway has found the service.
    if (this.interrupted.has(channel)) return this.retry([channel]);
    for (const events of [...(this.handlers.get(channel)?.values() ?? [])]) {
      if (events.onRejected) events.onRejected(error);
      else console.warn(`subscribe ${channel}:`, error);
    }
  }

  private retry(channels: string[]): void {
    const timer = setTimeout(() => {
      this.retries.delete(timer);
      this.want(channels.filter((channel) => this.handlers.has(channel)));
    }, RETRY_MS);
    this.retries.add(timer);
  }
}

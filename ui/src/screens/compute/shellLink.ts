/** No UTF-8 text has this byte. Columns and rows follow it, in two bytes each. */
const RESIZE = 0xff;
const MAX_WRITE_BYTES = 1 << 16;
const MAX_TRIES = 20;
const RETRY_MS = 1000;
const BAD_GATEWAY = 502;

/** The page's end of a tunnel from `open_terminal`. Requests name their offset, so repeating one types nothing twice. */
export class ShellLink {
  private readonly closing = new AbortController();
  private readonly headers: Record<string, string>;
  private unsent = new Uint8Array();
  private sentBytes = 0;
  private isSending = false;

  constructor(ticket: string) {
    this.headers = { 'Calx-Ticket': ticket };
  }

  type(text: string): void {
    this.queue(new TextEncoder().encode(text));
  }

  resize(columns: number, rows: number): void {
    this.queue(Uint8Array.of(RESIZE, columns >> 8, columns, rows >> 8, rows));
  }

  /** Passes on the output as fast as it is shown. Resolves to why it has ended, which is empty if the shell has exited. */
  async receive(show: (bytes: Uint8Array) => Promise<void>): Promise<string> {
    for (let offset = 0; ;) {
      const { ok, bytes } = await this.exchange(offset, {});
      if (!ok) return new TextDecoder().decode(bytes);
      offset += bytes.length;
      if (bytes.length > 0) await show(bytes);
    }
  }

  close(): void {
    if (this.closing.signal.aborted) return;
    this.closing.abort();
    // If this is lost, the venue ends the tunnel once it is silent.
    fetch('data/grid/tunnel/end', { method: 'PUT', headers: this.headers, keepalive: true }).catch(() => undefined);
  }

  private queue(bytes: Uint8Array): void {
    const all = new Uint8Array(this.unsent.length + bytes.length);
    all.set(this.unsent);
    all.set(bytes, this.unsent.length);
    this.unsent = all;
    if (!this.isSending) this.send().catch(() => this.close());
  }

  private async send(): Promise<void> {
    this.isSending = true;
    while (this.unsent.length > 0) {
      const body = this.unsent.slice(0, MAX_WRITE_BYTES);
      // The reader learns why the tunnel has ended.
      if (!(await this.exchange(this.sentBytes, { method: 'PUT', body })).ok) return;
      this.sentBytes += body.length;
      this.unsent = this.unsent.subarray(body.length);
    }
    this.isSending = false;
  }

  private async exchange(offset: number, request: RequestInit): Promise<{ ok: boolean; bytes: Uint8Array }> {
    const { signal } = this.closing;
    for (let tries = 1; ; tries++) {
      try {
        const answer = await fetch(`data/grid/tunnel/${offset}`, {
          ...request,
          headers: this.headers,
          cache: 'no-store',
          signal,
        });
        if (answer.status >= BAD_GATEWAY) throw new Error('the venue does not answer');
        return { ok: answer.ok, bytes: new Uint8Array(await answer.arrayBuffer()) };
      } catch (error) {
        if (signal.aborted || tries === MAX_TRIES) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { ShellLink } from './shellLink';

/** A shell that is squeezed for a moment redraws its prompt over earlier lines. */
const MIN_WIDTH_PX = 100;

export interface Shell {
  /** Resolves to why the shell has ended; the screen stays readable until it is closed. */
  ended: Promise<string>;
  close: () => void;
}

/** Shows a shell in an element. `open` asks the venue for a ticket, and `onOutput` says that the shell has answered. */
export async function showShell(
  element: HTMLElement,
  open: (size: { columns: number; rows: number }) => Promise<{ ticket: string }>,
  onOutput: () => void,
): Promise<Shell> {
  const terminal = new Terminal({ fontFamily: 'Menlo, Consolas, monospace', fontSize: 13, scrollback: 5000 });
  const link = new ShellLink((await open({ columns: terminal.cols, rows: terminal.rows })).ticket);
  const fit = new FitAddon();
  const sizes = new ResizeObserver(() => element.clientWidth >= MIN_WIDTH_PX && fit.fit());
  const hangUp = () => link.close();
  terminal.loadAddon(fit);
  terminal.onData((text) => link.type(text));
  terminal.onResize(({ cols, rows }) => link.resize(cols, rows));
  // The shell takes Tab, so Shift+Tab is the keyboard's way out.
  terminal.attachCustomKeyEventHandler(({ key, shiftKey }) => !(key === 'Tab' && shiftKey));
  terminal.open(element);
  terminal.focus();
  sizes.observe(element);
  window.addEventListener('pagehide', hangUp);
  const show = (bytes: Uint8Array) => new Promise<void>((shown) => terminal.write(bytes, shown)).then(onOutput);
  return {
    ended: link
      .receive(show)
      .catch((error: Error) => error.message)
      .finally(hangUp),
    close: () => {
      window.removeEventListener('pagehide', hangUp);
      sizes.disconnect();
      hangUp();
      terminal.dispose();
    },
  };
}

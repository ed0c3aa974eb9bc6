import { toHex } from './command';

/** An operator's key: it signs, and cannot be read out of the browser again. */
export interface OperatorKey {
  /** In hexadecimal digits. */
  publicKey: string;
  /** The browser can store it, but not export it. */
  handle: CryptoKey;
}

export async function sign({ handle }: OperatorKey, message: Uint8Array<ArrayBuffer> | string): Promise<Uint8Array> {
  const bytes = typeof message === 'string' ? new TextEncoder().encode(message) : message;
  return new Uint8Array(await crypto.subtle.sign('Ed25519', handle, bytes));
}

export type KeyFault = 'notAKey' | 'insecure';

const PEM = /-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\s]+)-----END PRIVATE KEY-----/;

const bytesOf = (base64: string) => Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));

/** The Ed25519 key of a PEM file (PKCS 8), or why there is none. Browsers sign on secure pages alone: https, or this machine. */
export async function readOperatorKey(text: string): Promise<OperatorKey | KeyFault> {
  if (!globalThis.crypto?.subtle) return 'insecure';
  const base64 = PEM.exec(text)?.[1]?.replace(/\s/g, '');
  if (!base64) return 'notAKey';
  try {
    const encoded = bytesOf(base64);
    const open = await crypto.subtle.importKey('pkcs8', encoded, 'Ed25519', true, ['sign']);
    const { x } = await crypto.subtle.exportKey('jwk', open);
    return {
      publicKey: toHex(bytesOf((x ?? '').replaceAll('-', '+').replaceAll('_', '/'))),
      handle: await crypto.subtle.importKey('pkcs8', encoded, 'Ed25519', false, ['sign']),
    };
  } catch {
    return 'notAKey';
  }
}

const hex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Sixteen random hexadecimal digits, for a nonce or an id. */
export const randomId = () => hex(crypto.getRandomValues(new Uint8Array(8)));

const utf8 = (text: string) => new TextEncoder().encode(text);

/** An HMAC secret, or an Ed25519 private key as the text of its PEM file. */
function importKey(secret: string): Promise<CryptoKey> {
  if (!crypto.subtle) throw new Error('a browser can sign only on a page served over HTTPS or from localhost');
  if (!secret.includes('BEGIN PRIVATE KEY')) {
    return crypto.subtle.importKey('raw', utf8(secret), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  }
  const der = Uint8Array.from(atob(secret.replace(/-----[A-Z ]+-----/g, '')), (char) => char.charCodeAt(0));
  return crypto.subtle.importKey('pkcs8', der, 'Ed25519', false, ['sign']);
}

/** The parameters of `public/auth`. They carry a signature, so the secret is never sent. */
export async function login(clientId: string, secret: string): Promise<object> {
  const key = await importKey(secret);
  const [timestamp, nonce] = [Date.now(), randomId()];
  const signature = hex(new Uint8Array(await crypto.subtle.sign(key.algorithm, key, utf8(`${timestamp}\n${nonce}\n`))));
  return { grant_type: 'client_signature', client_id: clientId, timestamp, nonce, data: '', signature };
}

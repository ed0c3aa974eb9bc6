const hex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Sixteen random hexadecimal digits, for a nonce or an id. */
export const randomId = () => hex(crypto.getRandomValues(new Uint8Array(8)));

/** The parameters of `public/auth`. They carry a signature, so the secret is never sent. */
export async function login(clientId: string, secret: string): Promise<object> {
  if (!crypto.subtle) throw new Error('a browser can sign only on a page served over HTTPS or from localhost');
  const encoder = new TextEncoder();
  const [timestamp, nonce] = [Date.now(), randomId()];
  const key = await crypto.subtle.importKey('raw', encoder.encode(secret), { name: 'HMAC', hash: 'SHA-256' }, false, [
    'sign',
  ]);
  const signature = hex(
    new Uint8Array(await crypto.subtle.sign('HMAC', key, encoder.encode(`${timestamp}\n${nonce}\n`))),
  );
  return { grant_type: 'client_signature', client_id: clientId, timestamp, nonce, data: '', signature };
}

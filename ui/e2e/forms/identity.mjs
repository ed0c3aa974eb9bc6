import { createHash, createHmac, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
const STEP_MS = 30_000;
const TOKEN_LIFE_S = 600;

/** An authenticator app (RFC 6238). A code works once, so it waits for the next when it has used the newest that is accepted. */
export function authenticator(secret) {
  const bits = [...secret].map((letter) => BASE32.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)));
  let step = 0;
  return async () => {
    step = Math.max(step + 1, Math.floor(Date.now() / STEP_MS));
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, (step - 1) * STEP_MS - Date.now())));
    const hash = createHmac('sha1', key)
      .update(Buffer.from(step.toString(16).padStart(16, '0'), 'hex'))
      .digest();
    return String((hash.readUInt32BE(hash.at(-1) & 0xf) & 0x7fffffff) % 1_000_000).padStart(6, '0');
  };
}

/** An OpenID Connect provider on this machine, at which one person is signed in. It insists on PKCE. */
export async function startProvider(port, subject) {
  const issuer = `http://127.0.0.1:${port}`;
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const kid = randomUUID();
  const requests = new Map();
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
  const tokens = (form) => {
    const asked = requests.get(form.get('code'));
    const challenge = createHash('sha256')
      .update(form.get('code_verifier') ?? '')
      .digest('base64url');
    if (asked?.get('code_challenge') !== challenge) return null;
    const iat = Math.floor(Date.now() / 1000);
    const claims = {
      iss: issuer,
      sub: subject,
      aud: asked.get('client_id'),
      nonce: asked.get('nonce'),
      iat,
      exp: iat + TOKEN_LIFE_S,
    };
    const signed = `${encode({ alg: 'RS256', kid })}.${encode(claims)}`;
    const signature = sign('sha256', Buffer.from(signed), privateKey).toString('base64url');
    return { token_type: 'Bearer', access_token: randomUUID(), id_token: `${signed}.${signature}` };
  };
  const documents = {
    '/.well-known/openid-configuration': {
      issuer,
      authorization_endpoint: `${issuer}/authorize`,
      token_endpoint: `${issuer}/token`,
      jwks_uri: `${issuer}/keys`,
      response_types_supported: ['code'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['RS256'],
    },
    '/keys': { keys: [{ ...publicKey.export({ format: 'jwk' }), kid, use: 'sig' }] },
  };
  const server = createServer(async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url, issuer);
    if (pathname === '/authorize') {
      const code = randomUUID();
      requests.set(code, query);
      const back = new URLSearchParams({ code, state: query.get('state') });
      return response.writeHead(302, { location: `${query.get('redirect_uri')}?${back}` }).end();
    }
    const body = pathname === '/token' ? tokens(new URLSearchParams(await text(request))) : documents[pathname];
    response.writeHead(body ? 200 : 400, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body ?? { error: 'invalid_request' }));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}

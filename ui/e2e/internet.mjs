/**
 * Stands in for DNS, PyPI and Docker Hub with its tokens and its pull limit, and prints a line for each pull and each wheel. Every image is
 * the one of stock-image.sh, so it has Python and pip, but neither PyTorch nor Jupyter. testing/compute/internet.sh sets the stage.
 *
 *   node e2e/internet.mjs ADDRESS CACHE     in a folder with internet.pem and internet.key
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createReadStream, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:https';

const MAX_PULLS = 100;
const HOSTS = ['pypi.org', 'registry-1.docker.io', 'auth.docker.io'];
const DNS_HEADER_BYTES = 12;

const [address, cache] = process.argv.slice(2);
const storage = `${cache}/registry/docker/registry/v2`;
const stored = (digest) => `${storage}/blobs/sha256/${digest.slice(7, 9)}/${digest.slice(7)}/data`;
const readJson = (digest) => JSON.parse(readFileSync(stored(digest)));
const stock = readJson(readFileSync(`${storage}/repositories/stock/_manifests/tags/1/current/link`, 'utf8'));
const wheels = readdirSync(`${cache}/index`);
const blobs = new Map();
let pulls = 0;

function addBlob(bytes) {
  const digest = `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
  blobs.set(digest, bytes);
  return { digest, size: bytes.length };
}

/** The stock image with these settings, and with trust in this server's certificate. */
function addImage(settings) {
  const trust = addBlob(execFileSync('tar', ['-c', 'internet.pem']));
  const image = readJson(stock.config.digest);
  image.rootfs.diff_ids.push(trust.digest);
  image.config.Env = image.config.Env.map((line) => line.replace(/^PIP_CERT=.*/, 'PIP_CERT=/internet.pem'));
  Object.assign(image.config, settings);
  const config = { ...stock.config, ...addBlob(JSON.stringify(image)) };
  return addBlob(JSON.stringify({ ...stock, config, layers: [...stock.layers, { ...stock.layers[0], ...trust }] }));
}

const images = {
  'pytorch/pytorch': addImage({}),
  'example/server': addImage({ Entrypoint: ['python', '-m', 'http.server'], Cmd: ['8000'], WorkingDir: '/etc' }),
};

function serveRegistry({ method, url, headers }, response) {
  const refuse = (status, code, message) =>
    response
      .writeHead(status, { 'Content-Type': 'application/json' })
      .end(JSON.stringify({ errors: [{ code, message }] }));
  if (headers.authorization !== 'Bearer anonymous') {
    response.setHeader('WWW-Authenticate', 'Bearer realm="https://auth.docker.io/token",service="registry.docker.io"');
    return refuse(401, 'UNAUTHORIZED', 'authentication required');
  }
  const [, name, kind, version] = /^\/v2\/(.+)\/(manifests|blobs)\/(.+)$/.exec(url) ?? [];
  if (kind === 'blobs' && blobs.has(version)) return response.end(blobs.get(version));
  if (version === stock.layers[0].digest) {
    return createReadStream(stored(version)).pipe(response.setHeader('Content-Length', stock.layers[0].size));
  }
  if (kind !== 'manifests' || !images[name]) return refuse(404, 'MANIFEST_UNKNOWN', 'manifest unknown');
  if (method === 'GET') {
    console.log(`pull ${name}`);
    if (++pulls > MAX_PULLS) return refuse(429, 'TOOMANYREQUESTS', 'You have reached your pull rate limit.');
  }
  const { digest, size } = images[name];
  return response
    .writeHead(200, { 'Content-Type': stock.mediaType, 'Content-Length': size, 'Docker-Content-Digest': digest })
    .end(blobs.get(digest));
}

/** The simple repository of PEP 503. */
function serveIndex({ url }, response) {
  const name = url.split('/')[2];
  if (wheels.includes(name)) {
    console.log(`wheel ${name}`);
    return response.end(readFileSync(`${cache}/index/${name}`));
  }
  const links = wheels
    .filter((file) => file.split('-')[0].toLowerCase().replace(/[_.]/g, '-') === name)
    .map((file) => `<a href="/files/${file}">${file}</a>`);
  return response.writeHead(200, { 'Content-Type': 'text/html' }).end(`<!DOCTYPE html>${links.join('')}`);
}

/** An answer of RFC 1035, with this address for the known hosts. */
function resolveName(query) {
  const labels = [];
  let at = DNS_HEADER_BYTES;
  for (; query[at]; at += query[at] + 1) labels.push(query.toString('ascii', at + 1, at + 1 + query[at]));
  const isKnown = HOSTS.includes(labels.join('.'));
  const hasAddress = isKnown && query.readUInt16BE(at + 1) === 1;
  const header = [query[0], query[1], 0x85, isKnown ? 0x80 : 0x83, 0, 1, 0, Number(hasAddress), 0, 0, 0, 0];
  const record = [0xc0, DNS_HEADER_BYTES, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, ...address.split('.').map(Number)];
  return Buffer.from([...header, ...query.subarray(DNS_HEADER_BYTES, at + 5), ...(hasAddress ? record : [])]);
}

const dns = createSocket('udp4', (query, from) => dns.send(resolveName(query), from.port, from.address));
dns.bind(53, address);
createServer({ cert: readFileSync('internet.pem'), key: readFileSync('internet.key') }, (request, response) => {
  if (request.headers.host === 'pypi.org') serveIndex(request, response);
  else if (request.headers.host === 'auth.docker.io') response.end('{"token": "anonymous"}');
  else serveRegistry(request, response);
}).listen(443, address);

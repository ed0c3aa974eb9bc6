import { once } from 'node:events';
import { connect } from 'node:net';
import { WebSocket } from 'ws';

const HEARTBEAT_S = 60;
const SOH = '\x01';
/** From calx-binary.xml. */
const SBE = { schemaId: 1202, headerBytes: 12, logon: 1, logonAccepted: 2, logout: 3, heartbeat: 4 };
const LOGON = { bytes: 319, heartbeatSeconds: 29, keyId: 31, proof: 159 };

export const envelope = (method, params) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });

/** Sends a logon and then heartbeats, and waits until `read` finds the answer in what has arrived. */
function logOn(address, localAddress, logon, heartbeat, read) {
  const [host, port] = address.split(':');
  const socket = connect({ host, port, localAddress });
  const beats = setInterval(() => socket.write(heartbeat()), HEARTBEAT_S * 500);
  socket.on('close', () => clearInterval(beats)).write(logon);
  return new Promise((resolve, reject) => {
    let received = Buffer.alloc(0);
    const onData = (bytes) => {
      received = Buffer.concat([received, bytes]);
      const rejection = read(received);
      if (rejection === undefined) return;
      socket.off('data', onData).resume();
      resolve({ rejection, isOpen: () => !socket.destroyed, close: () => socket.destroy() });
    };
    socket.on('data', onData).on('error', reject);
    socket.on('close', () => reject(new Error(`${address} has closed without an answer`)));
  });
}

function fix(stage, key, localAddress, number) {
  let sequence = 0;
  const message = (type, ...fields) => {
    const time = new Date().toISOString().replace(/-|Z/g, '').replace('T', '-');
    const header = [`35=${type}`, `34=${++sequence}`, `49=C${number}`, `52=${time}`, '56=CALX'];
    const body = [...header, ...fields, ''].join(SOH);
    const start = `8=FIX.4.4${SOH}9=${body.length}${SOH}${body}`;
    const checksum = Buffer.from(start).reduce((sum, byte) => sum + byte) % 256;
    return `${start}10=${String(checksum).padStart(3, '0')}${SOH}`;
  };
  const read = (bytes) => {
    const fields = new Map(
      String(bytes)
        .split(SOH)
        .map((field) => /^(\d*)=?(.*)/.exec(field).slice(1)),
    );
    if (fields.has('10')) return fields.get('35') === '5' ? fields.get('58') : null;
  };
  const logon = message('A', '98=0', `108=${HEARTBEAT_S}`, `553=${key.client_id}`, `554=${key.client_secret}`);
  return logOn(stage.fixAddress, localAddress, logon, () => message('0'), read);
}

function frame(templateId, blockBytes) {
  const bytes = Buffer.alloc(SBE.headerBytes + blockBytes);
  [bytes.length, 0xcafe, blockBytes, templateId, SBE.schemaId].forEach((word, at) => bytes.writeUInt16LE(word, 2 * at));
  return bytes;
}

function binary(stage, key, localAddress) {
  const logon = frame(SBE.logon, LOGON.bytes);
  const block = logon.subarray(SBE.headerBytes);
  block[LOGON.heartbeatSeconds] = HEARTBEAT_S;
  block.write(key.client_id, LOGON.keyId);
  block.write(key.client_secret, LOGON.proof);
  const read = (bytes) => {
    if (bytes.length < SBE.headerBytes || bytes.length < bytes.readUInt16LE(0)) return undefined;
    const templateId = bytes.readUInt16LE(6);
    if (templateId === SBE.logout) return String(bytes.subarray(SBE.headerBytes + 1));
    return templateId === SBE.logonAccepted ? null : read(bytes.subarray(bytes.readUInt16LE(0)));
  };
  return logOn(stage.binaryAddress, localAddress, logon, () => frame(SBE.heartbeat, 8), read);
}

async function webSocket(stage, { client_id, client_secret }, localAddress) {
  const socket = new WebSocket(`${stage.url.replace('http', 'ws')}/ws/api/v2`, { localAddress });
  await once(socket, 'open');
  socket.send(envelope('public/auth', { grant_type: 'client_credentials', client_id, client_secret }));
  const { error } = JSON.parse((await once(socket, 'message'))[0]);
  const isOpen = () => socket.readyState === WebSocket.OPEN;
  return { rejection: error ? JSON.stringify(error) : null, isOpen, close: () => socket.close() };
}

/**
 * Each signs a key in on a new connection: `(stage, key, localAddress, number)`, where the number tells the key's connections apart.
 * The result's `rejection` is null if the venue has accepted it.
 */
export const LOGONS = { webSocket, fix, binary };

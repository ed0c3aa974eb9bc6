import assert from 'node:assert/strict';
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { authenticator } from './identity.mjs';
import { envelope, LOGONS } from './logons.mjs';
import { eventually, TIMEOUT_MS, unique } from './stage.mjs';

const ACCOUNTS = 20;
const PIECE_BYTES = 1 << 19;
const LARGE_PIECE_BYTES = 4 << 20;
const CHUNK_BYTES = 1 << 15;
const CHUNKS_PER_FOLDER = 512;
/** More than an unfunded account's limit on calls. */
const BURST = 40;
const STALLED_AT_ONCE = 3;
const RETRY_MS = 250;
const LIMIT = /\((?:limits\.unfunded|sign-up)\.([a-z-]+) = /;
const COSTLY_JOB = `command: ls\nresources: {cores: 1}\nenv: {${Array.from({ length: 4000 }, (_, at) => `A${at}: b`)}}\n`;
const LARGE_OUTPUTS_JOB = 'resources: {cores: 1}\ncommand: head -c 32M /dev/urandom > out\noutputs: [out]\n';
const SSH_KEY = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`;

/** Less than `paying-from`, and enough for a core for an hour. */
export const SMALL_CHANGE = 4;

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');

/** Signs up from a loopback address of its own, as a person at another place would. */
async function signUp(stage, localAddress) {
  const open = (method, path, headers) => request(stage.url + path, { method, headers, localAddress, agent: false });
  const answer = async (sent) => text((await once(sent, 'response'))[0]);
  const headers = { 'content-type': 'application/json' };
  const ask = (method, params = {}) => answer(open('POST', '/api/v2', headers).end(envelope(method, params)));
  const call = async (method, params) => {
    const { result, error } = JSON.parse(await ask(method, params));
    if (error) throw new Error(`${method}: ${JSON.stringify(error)}`);
    return result;
  };
  const email = `${unique(localAddress)}@example.com`;
  await call('public/identity.sign_up', { email });
  const token = (await stage.mailedLink(email)).split('=')[1];
  const { account_id } = await call('public/identity.confirm_email', { token, name: email, terms_version: '2027-01' });
  const code = await authenticator((await call('public/identity.get_invitation', { token })).totp_secret)();
  const password = randomBytes(16).toString('hex');
  const key = await call('public/identity.accept_invitation', { token, password, code });
  headers.authorization = `Basic ${btoa(`${key.client_id}:${key.client_secret}`)}`;
  const { ticket } = await eventually(() => call('private/grid.get_upload_ticket'));
  const put = (piece) =>
    open('PUT', `/data/grid/pieces/${sha256(piece)}`, { 'calx-ticket': ticket, 'content-length': piece.length });
  return { accountId: account_id, localAddress, key, ask, call, answer, put };
}

/** Notes the limits that rejections name. */
function createTally() {
  const reached = new Set();
  const note = (reply) => {
    const limit = LIMIT.exec(reply)?.[1];
    if (limit) reached.add(limit);
    return limit;
  };
  /** Repeats a step, which gets the number of its successes, until one of some limits rejects it. Other limits and timeouts are waited out. */
  const reach = async (limits, step) => {
    for (let count = 0, deadline = Date.now() + 2 * TIMEOUT_MS; ;) {
      const reply = await step(count);
      const limit = note(reply);
      if (limits.includes(limit)) return;
      assert.ok(Date.now() < deadline, `${limits} is not reached: ${reply}`);
      if (limit || /too_many_requests|timed_out/.test(reply)) {
        await pause(RETRY_MS);
      } else {
        assert.match(reply, /^$|"result"/, `a rejection names its limit: ${reply}`);
        count++;
      }
    }
  };
  return { reached, note, reach };
}

function uploadPiece({ answer, put }, bytes = PIECE_BYTES) {
  const piece = randomBytes(bytes);
  return answer(put(piece).end(piece));
}

const writeRow = ({ ask }, count) =>
  ask('private/grid.upload_folder', {
    sha256: sha256(`folder ${Math.floor(count / CHUNKS_PER_FOLDER)}`),
    offset: (count % CHUNKS_PER_FOLDER) * CHUNK_BYTES,
    data: randomBytes(CHUNK_BYTES).toString('base64'),
  });

async function rentCore({ call }) {
  const { agent_id, currency } = await call('public/grid.get_info');
  await call('private/calx.set_allowance', { agent_id, currency, amount: SMALL_CHANGE });
  const [{ model }] = await call('public/grid.get_prices');
  const demand = { request_id: randomUUID(), model, gpus: 1, hours: 1 };
  const { lease_id } = await eventually(() => call('private/grid.rent', demand));
  await eventually(async () => assert.equal((await call('private/grid.get_lease', { lease_id })).state, 'running'));
  return lease_id;
}

/** Twenty accounts without the funds of a paying one. `reached` has the names of the limits that have rejected them. */
export async function gatherCrowd(stage) {
  const members = [];
  // On a busy machine, hashing a password can outlast its call.
  for (let index = 0; index < ACCOUNTS; index++)
    members.push(await eventually(() => signUp(stage, `127.0.0.${10 + index}`)));
  const [first, renter] = members;
  const { reached, note, reach } = createTally();
  const connections = [];
  const uploads = [];

  const burst = async ({ ask }) => {
    const plan = () => ask('private/grid.plan_job', { file: COSTLY_JOB });
    (await Promise.all(Array.from({ length: BURST }, plan))).forEach(note);
  };
  /** A level's part of a small disk is less than an account's own limits, so these are reached while the disk is large. */
  const fillAccount = async () => {
    await reach(['storage'], () => uploadPiece(first, LARGE_PIECE_BYTES));
    await reach(['writes'], (count) => writeRow(first, count));
    await eventually(() => first.call('private/grid.delete_uploads'));
  };
  const fillResults = async (lease_id) => {
    const task = { request_id: randomUUID(), lease_id, file: LARGE_OUTPUTS_JOB };
    const { job_id } = await renter.call('private/grid.run_job', task);
    await eventually(async () => {
      const status = await renter.ask('private/grid.get_job', { job_id });
      assert.equal(note(status), 'results-percent', status);
    });
  };
  /** An upload is answered only when it is complete, so a last one asks whether there is room. */
  const stallUploads = (member) => {
    for (let count = 0; count < STALLED_AT_ONCE; count++) {
      const piece = randomBytes(2);
      const sent = member.put(piece).on('error', () => {});
      uploads.push(sent);
      sent.write(piece.subarray(0, 1));
    }
    return uploadPiece(member, 2);
  };
  const holdConnections = (logOn, { key, localAddress }) =>
    reach(['connections', 'slots-percent'], async (count) => {
      const connection = await logOn(stage, key, localAddress, count);
      if (connection.rejection === null) connections.push(connection);
      else connection.close();
      return connection.rejection ?? '';
    });

  return {
    reached,
    renterId: renter.accountId,
    async takeEverything() {
      const lease_id = await rentCore(renter);
      await fillAccount();
      await reach(['time-percent'], () => burst(first).then(() => first.ask('private/grid.get_storage')));
      await stage.ask('shrink-disk');
      await fillResults(lease_id);
      for (const member of members) await reach(['uploads-percent'], () => uploadPiece(member));
      for (const member of members.slice(1)) await reach(['writes-percent'], (count) => writeRow(member, count));
      for (const member of members) await reach(['transfers', 'slots-percent'], () => stallUploads(member));
      for (const logOn of Object.values(LOGONS)) for (const member of members) await holdConnections(logOn, member);
      await reach(['tunnels'], () => renter.ask('private/grid.open_ssh', { lease_id, public_key: SSH_KEY }));
      const signUpAgain = () => first.ask('public/identity.sign_up', { email: `${randomUUID()}@example.com` });
      await reach(['max-per-client'], signUpAgain);
    },
    /** Sends bursts of costly calls until some other work has ended, and returns that work's result. */
    async callDuring(work) {
      let isOver = false;
      const watched = work.finally(() => (isOver = true));
      watched.catch(() => {});
      for (let turn = 0; !isOver; turn++) await burst(members[turn % ACCOUNTS]);
      return watched;
    },
    isStillConnected: () => connections.every(({ isOpen }) => isOpen()),
    leave() {
      connections.forEach(({ close }) => close());
      uploads.forEach((sent) => sent.destroy());
    },
  };
}

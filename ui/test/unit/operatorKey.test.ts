import { createPublicKey, generateKeyPairSync, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { encode, fromHex, LAYOUTS } from '../../src/services/operate/command';
import { createOperatorService } from '../../src/services/operate/operatorService';
import { RpcError } from '../../src/services/rpc/RpcError';
import type { RpcClient } from '../../src/services/rpc/RpcClient';

type Params = Record<string, string>;

const SIGNED_HEAD = 72;
const ENVELOPE_END = 24;
const { privateKey } = generateKeyPairSync('ed25519');
const file = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
const isSigned = (message: Uint8Array | string, signature: Uint8Array) =>
  verify(null, Buffer.from(message), createPublicKey(privateKey), signature);

/** An operator's service whose gateway answers as the test says. */
async function signedIn(operate: (params: Params) => void) {
  const call = (method: string, params: Params) => {
    if (method === 'public/calx.operate') operate(params);
    return Promise.resolve({ sender_id: 92, role: 'service' });
  };
  const service = createOperatorService({ call } as unknown as RpcClient);
  await service.open(file);
  expect(service.store.getState()).toEqual({ operator: { senderId: 92, role: 'service' }, error: null });
  return service;
}

it('the layouts of commands are those of the catalogue', () => {
  const catalogue = readFileSync('../common/catalogue/calx.xml', 'utf8');
  const codes = new Set([...catalogue.matchAll(/<enum name="(\w+)" encodingType="uint8"/g)].map(([, name]) => name));
  for (const [name, { template, fields }] of Object.entries(LAYOUTS)) {
    const [, id, body] = new RegExp(`<sbe:message name="${name}" id="(\\d+)"[^]*?>([^]*?)</sbe:message>`).exec(
      catalogue,
    )!;
    const declared = [...body!.matchAll(/<field name="(\w+)" id="\d+" type="(\w+)"/g)].slice(1).flatMap((field) => {
      const parts = new RegExp(`<composite name="${field[2]}"[^]*?</composite>`).exec(catalogue);
      return parts ? [...parts[0].matchAll(/<(?:type|ref) name="(\w+)" (?:primitiveType|type)="(\w+)"/g)] : [field];
    });
    expect([Number(id), ...declared.map(([, field, type]) => `${field} ${codes.has(type) ? 'uint8' : type}`)]).toEqual([
      template,
      ...Object.entries(fields).map(([field, width]) => `${field} ${width}`),
    ]);
  }
});

it('a halt carries its reason, and is sent anew where the key has spoken elsewhere since', async () => {
  const sent: Params[] = [];
  const operator = await signedIn((params) => {
    sent.push(params);
    if (sent.length === 1) throw new RpcError(20_000, 'stale_epoch', { reason: 'STALE_EPOCH' });
  });
  await operator.halt('market', 2, 'Prices are being checked.');
  expect(sent).toHaveLength(2);
  const bytes = fromHex(sent[1]!.command!);
  const ordered = encode('SetHalt', { subject: 0, subjectNumber: 2, halted: 1 }, 'Prices are being checked.');
  expect([...bytes.slice(SIGNED_HEAD + ENVELOPE_END)]).toEqual([...ordered.slice(ENVELOPE_END)]);
  expect(isSigned(bytes.slice(SIGNED_HEAD), bytes.slice(8, SIGNED_HEAD))).toBe(true);
});

it('two pages with one key never give their commands the same number', async () => {
  const numbers = new Set<string>();
  const record = (params: Params): void => {
    const end = SIGNED_HEAD + ENVELOPE_END;
    const sequence = fromHex(params.command!).slice(end - BigInt64Array.BYTES_PER_ELEMENT, end);
    numbers.add(sequence.join());
  };
  await (await signedIn(record)).halt('market', 1);
  await (await signedIn(record)).halt('market', 2);
  expect(numbers.size).toBe(2);
});

it('a command is sent again when another page has higher numbers in its epoch', async () => {
  let sends = 0;
  const operator = await signedIn(() => {
    if (++sends === 1) throw new RpcError(20_000, 'command_too_old', { reason: 'COMMAND_TOO_OLD' });
  });
  await operator.halt('market', 1);
  expect(sends).toBe(2);
});

it('a file without a key is told', async () => {
  const operator = createOperatorService({} as RpcClient);
  await operator.open('-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----');
  expect(operator.store.getState().error).toBe('notAKey');
});

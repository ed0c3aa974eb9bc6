// Compiles src/ into the ABI and bytecode that the bridge ships. With --check it only compares them.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import solc from 'solc';

const here = (path) => new URL(path, import.meta.url);
const read = (path) => readFileSync(here(path), 'utf8');
const OUT = '../src/main/resources/org/calx/bridge/contracts/';
const DEPLOYED = ['Portal', 'HashedTimeLock', 'LeaseTimeLock', 'TestDollar'];
const CREATED_BY_PORTAL = ['IndexFeed', 'LeaseToken', 'TitleToken'];

const input = {
  language: 'Solidity',
  sources: Object.fromEntries(readdirSync(here('src')).map((file) => [file, { content: read(`src/${file}`) }])),
  settings: {
    evmVersion: 'cancun',
    optimizer: { enabled: true, runs: 200 },
    // Without the hash of the sources, a changed comment changes no bytecode.
    metadata: { bytecodeHash: 'none' },
    outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } },
  },
};
const library = (path) => ({ contents: read(`node_modules/${path}`) });
const output = JSON.parse(solc.compile(JSON.stringify(input), { import: library }));
const problems = (output.errors ?? []).filter((e) => e.severity === 'error' || !e.sourceLocation?.file.startsWith('@'));
if (problems.length > 0) {
  console.error(problems.map((problem) => problem.formattedMessage).join('\n'));
  process.exit(1);
}

const files = new Map();
for (const name of [...DEPLOYED, ...CREATED_BY_PORTAL]) {
  const { abi, evm } = output.contracts[`${name}.sol`][name];
  files.set(`${name}.abi.json`, `[\n${abi.map((item) => JSON.stringify(item)).join(',\n')}\n]\n`);
  if (DEPLOYED.includes(name)) files.set(`${name}.bin`, `${evm.bytecode.object}\n`);
}
mkdirSync(here(OUT), { recursive: true });
for (const [file, text] of files) {
  if (!process.argv.includes('--check')) {
    writeFileSync(here(OUT + file), text);
  } else if (read(OUT + file) !== text) {
    console.error(`${file} is stale; run npm run compile`);
    process.exitCode = 1;
  }
}

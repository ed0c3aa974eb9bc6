// Checks asyncapi.json and openrpc.json in the current folder with each format's own tool.
import { readFileSync } from 'node:fs';
import { Parser } from '@asyncapi/parser';
import { validateOpenRPCDocument } from '@open-rpc/schema-utils-js';

const SEVERITY_WARNING = 1;
const diagnostics = await new Parser().validate(readFileSync('asyncapi.json', 'utf8'));
const problems = diagnostics
  .filter(({ severity }) => severity <= SEVERITY_WARNING)
  .map(({ message, path }) => `${path.join('/')}: ${message}`);
const openRpc = validateOpenRPCDocument(JSON.parse(readFileSync('openrpc.json', 'utf8')));
if (openRpc !== true) problems.push(openRpc.message);
problems.forEach((problem) => console.error(problem));
process.exitCode = problems.length === 0 ? 0 : 1;

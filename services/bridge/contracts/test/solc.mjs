#!/usr/bin/env node
// npm's solc with the two calls that forge makes, so that forge downloads no compiler.
import { readFileSync } from 'node:fs';
import solc from 'solc';

console.log(
  process.argv.includes('--version')
    ? `solc, the solidity compiler commandline interface\nVersion: ${solc.version().replace('.Emscripten.clang', '.Linux.g++')}`
    : solc.compile(readFileSync(0, 'utf8')),
);

import { SHAPES } from './api/shapes.js';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Like `JSON.parse`, but a fraction, or an integer too large for a number, becomes a string of its digits. */
export function parseExactly(text: string): unknown {
  return JSON.parse(
    text.replace(STRING_OR_NUMBER, (token) =>
      token.startsWith('"') || (!/[.eE]/.test(token) && Number.isSafeInteger(Number(token))) ? token : `"${token}"`,
    ),
  );
}

/** JSON writes the price 3 like the count 3. The generated shape says which is which, and the price becomes '3'. */
export function withDecimals(value: unknown, shape: unknown): unknown {
  if (shape === undefined || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => withDecimals(each, shape));
  if (typeof value !== 'object') return shape === 1 && typeof value === 'number' ? String(value) : value;
  const fields = shape as Record<string, unknown>;
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, withDecimals(each, fields[name] ?? fields['*'])]),
  );
}

export const resultShape = (method: string) => SHAPES.methods[method];

export const channelShape = (channel: string) =>
  Object.entries(SHAPES.channels).find(([pattern]) => new RegExp(pattern).test(channel))?.[1];

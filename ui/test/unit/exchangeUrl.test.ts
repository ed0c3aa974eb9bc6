import { expect, test } from 'vitest';
import { exchangeUrl } from '../../src/services/exchange';

test.each([
  ['http://127.0.0.1:8080/#desk', 'ws://127.0.0.1:8080/ws/api/v2'],
  ['https://venue.example/index.html', 'wss://venue.example/ws/api/v2'],
  ['https://venue.example/calx/?a=b/c#/security/keys', 'wss://venue.example/calx/ws/api/v2'],
])('the page at %s connects to %s', (page, socket) => {
  expect(exchangeUrl(new URL(page))).toBe(socket);
});

// Compiled, never run: the installed package's types must accept these lines and reject the marked ones.
import { Client, type exchange } from 'calx-exchange';

const client = new Client('http://127.0.0.1');
export const order: exchange.Order = (await client.buy('H100-31DEC26', 1, { price: '2.41' })).order;
await client.subscribe('ticker.H100-31DEC26.100ms', (ticker) => ticker.mark_price satisfies string);
await client.subscribe('user.orders.any.any.raw', (changed) => changed.order_id satisfies string);
for await (const trade of client.trades()) void (trade.fee satisfies string);
// @ts-expect-error a misspelt parameter
await client.call('public/ticker', { instrument: 'H100-31DEC26' });
// @ts-expect-error a decimal is not a number
void (order.price satisfies number);

import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { eventually, unique } from './stage.mjs';

async function startReceiver(port) {
  const received = [];
  const server = createServer(async (request, response) => {
    received.push({ headers: request.headers, body: await text(request) });
    response.end();
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return { received, server };
}

/** As Standard Webhooks defines it. */
function assertSigned({ headers, body }, secret) {
  const signature = createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'))
    .update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`)
    .digest('base64');
  assert.equal(headers['webhook-signature'], `v1,${signature}`);
}

/** A customer who has left the page learns of a new key by mail and by webhook. */
export async function notifications(user, stage) {
  const customer = await stage.customer('watcher');
  const [mailbox, hook] = [`${unique('desk')}@example.com`, `http://127.0.0.1:${stage.webhookPort}/calx`];
  const { received, server } = await startReceiver(stage.webhookPort);
  try {
    await user.arrive(customer, 'notifications');
    await user.ask('Add a mailbox', { Address: mailbox });
    await user.ask('Enter the code', { Code: /enter the code (\S+)/.exec(await stage.ask('mail', mailbox))[1] });
    await user.ask('Add a webhook', { URL: hook });
    const secret = await user.page.locator('code').innerText();
    await user.ask('Send a test', {}, { within: user.row(hook) });

    await user.page.goto('about:blank');
    const { client_id } = await stage.keyOf(customer.id, 'read');
    await eventually(async () => assert.ok((await stage.ask('mail', mailbox)).includes(client_id)));
    await eventually(() => assert.equal(received.filter(({ body }) => body.includes(client_id)).length, 1));
    received.forEach((message) => assertSigned(message, secret));

    await user.arrive(customer, 'notifications');
    await user.see('Mail: sent');
    await user.ask('Choose', { 'Job ended': false }, { within: user.row(mailbox), screen: 'kinds-dialog' });
    await user.see('Margin call', user.row(mailbox));
    await user.look('notifications');
    await user.ask('Remove', {}, { within: user.row(hook) });
  } finally {
    server.close();
  }
}

/**
 * A provider and a buyer install Calx with the page's lines. The buyer logs both clients in through the browser, and works in the page's
 * terminal until the session ends. testing/compute/newcomers.sh sets the stage.
 *
 *   node e2e/newcomers.mjs INVITATION_LINK PROVIDER_KEY IMAGE [SHOTDIR]
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { openBrowser } from './browser.mjs';
import { authenticator } from './forms/identity.mjs';
import { createUser } from './forms/user.mjs';

const SLOW_MS = 120_000;

const [link, providerKey, image, shots] = process.argv.slice(2);
const { origin } = new URL(link);
const context = await openBrowser({ door: '' });
const page = await context.newPage();
const user = createUser(page, origin, { matrix: false });
page.setDefaultTimeout(SLOW_MS);

/** The surroundings of a person's commands. */
function person(name, variables = {}) {
  const home = resolve(name);
  mkdirSync(home);
  const env = { ...process.env, ...variables, HOME: home, PATH: `${home}/.local/bin:${process.env.PATH}` };
  return { cwd: home, env, encoding: 'utf8' };
}

const provider = person('provider', { CALX_PREFIX: resolve('provider/.local') });
const buyer = person('buyer 100%');
const java = resolve('provider/.local/bin/calx');
const shown = (tab, words) => tab.locator('code', { hasText: words }).first().innerText({ timeout: SLOW_MS });
const shoot = (name, tab = page) => shots && tab.screenshot({ path: `${shots}/${name}.png`, fullPage: true });
const storedKey = () => JSON.parse(readFileSync(`${buyer.cwd}/.config/calx/login.json`)).keys[origin];
let agent;

function type(who, line) {
  const startMs = Date.now();
  const output = execFileSync('sh', ['-c', line.replace('sudo ', '')], who);
  console.log(`${Date.now() - startMs} ms: ${line}`);
  return output;
}

const call = (method, id, secret) =>
  fetch(`${origin}/api/v2/${method}`, { headers: { Authorization: `Basic ${btoa(`${id}:${secret}`)}` } });
const works = async (key) => (await call('private/grid.get_spending', key.client_id, key.client_secret)).ok;

async function provide() {
  const tab = await context.newPage();
  await tab.goto(`${origin}/#key=${providerKey}`);
  await tab.getByTestId('account').waitFor({ timeout: SLOW_MS });
  await tab.goto(`${origin}/#compute/provide`);
  type(provider, await shown(tab, 'install.sh'));
  await tab.locator('ol [name=outbound]').uncheck();
  for (const [name, value] of Object.entries({ name: 'rack', region: 'DE', price: '0.05' })) {
    await tab.locator(`ol [name=${name}]`).fill(value);
  }
  await tab.keyboard.press('Enter');
  const join = await shown(tab, 'provider join');
  await shoot('provide', tab);
  await tab.close();
  type(provider, join);
  agent = spawn('calx', ['provider', 'run', '--vacate'], { ...provider, stdio: 'ignore' });
}

/** Resolves to the exit code of a login, after the given button was pressed. */
async function logIn(line, button) {
  const login = spawn('sh', ['-c', line], buyer);
  const exit = once(login, 'exit');
  for await (const printed of createInterface(login.stderr)) {
    if (!printed.includes('#login/')) continue;
    await page.goto(printed.trim());
    await page.getByText('Confirm only if').waitFor();
    await shoot('login');
    await user.button(button).click();
  }
  return (await exit)[0];
}

async function setUpBuyer() {
  await page.goto(link);
  const code = authenticator(await page.locator('code').innerText());
  await user.send('Save and continue', {
    'New password, at least 12 characters': 'four quartz lab benches',
    'Six-digit code': await code(),
  });
  await page.getByTestId('account').waitFor();
  await user.go('compute/instances');
  await page.getByText('Get the command calx').click();
  type(buyer, await shown(page, 'install.sh'));
  const line = await shown(page, 'compute login');
  assert.equal(await logIn(line, 'Deny'), 1);
  assert.equal(await logIn(line.replace('calx', java), 'Confirm'), 0);
  const first = storedKey();
  assert.equal(await logIn(line, 'Confirm'), 0);
  assert.deepEqual([await works(first), await works(storedKey())], [true, true]);
}

async function useCommands() {
  type(buyer, `calx compute start box --image ${image} --cores 1 --disk 1 --wait --yes`);
  await user.go('compute/instances/box');
  writeFileSync(`${buyer.cwd}/data.csv`, 'copied-42\n');
  type(buyer, await shown(page, 'compute cp'));
  assert.match(type(buyer, `${await shown(page, 'compute ssh box')} cat data.csv`), /copied-42/);
  for (const client of [java, 'calx']) {
    type(buyer, (await shown(page, 'ssh-config')).replace('calx', client));
    // OpenSSH finds the user's configuration by the password file, not by $HOME.
    assert.match(type(buyer, 'ssh -F .ssh/config box cat data.csv'), /copied-42/);
  }
  assert.match(type(buyer, 'calx compute tender'), /tenders/);
  assert.match(type(buyer, 'calx hedge plan --help'), /Usage/);
  const { client_id, client_secret } = storedKey();
  for (const client of [java, 'calx']) {
    type(buyer, 'calx compute logout');
    execFileSync(client, ['compute', 'login', origin], { ...buyer, input: `${client_id}\n${client_secret}\n` });
    assert.equal(storedKey().client_id, client_id, 'a script can pipe its key');
  }
}

async function enter(line, printed) {
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  if (printed) await page.locator('.xterm-rows').getByText(printed).first().waitFor();
}

async function openTerminal() {
  const startMs = Date.now();
  await user.button('Open a terminal').click();
  await page.getByText('The shell ends when').waitFor();
  console.log(`${Date.now() - startMs} ms: a prompt in the page`);
}

async function useTerminal() {
  await openTerminal();
  await enter('seq 100000 | tail -n 30000; cat data.csv', 'copied-42');
  await enter('ls --color /; echo size $(stty size)', /size \d+ 1\d\d/);
  await shoot('terminal');
  await page.setViewportSize({ width: 600, height: 900 });
  await enter('until stty size | grep " ..$"; do sleep 1; done; echo narrow$?', 'narrow0');
  await shoot('terminal-narrow');
  await enter('exit');
  await page.getByText('The shell has ended.', { exact: true }).waitFor();

  // A copy of the ticket shows that the venue ends the shell, and not merely the page.
  const request = page.waitForRequest(/tunnel\/0$/);
  await openTerminal();
  const headers = { 'Calx-Ticket': (await request).headers()['calx-ticket'] };
  await page.route('**/tunnel/end', (route) => route.fulfill({ status: 200 }));
  const { clientId, secret } = await page.evaluate(() => JSON.parse(sessionStorage.getItem('calx.key')));
  assert.ok((await call(`private/identity.end_session?id=${clientId}`, clientId, secret)).ok);
  // A live tunnel answers a repeated write with 200, and these writes keep it from falling silent.
  const repeat = () => fetch(`${origin}/data/grid/tunnel/0`, { method: 'PUT', headers });
  const endedMs = Date.now();
  while ((await repeat()).status !== 404)
    assert.ok(Date.now() - endedMs < SLOW_MS, 'the terminal outlives its session');
  console.log(`${Date.now() - endedMs} ms: the terminal has ended with its session`);
}

try {
  await provide();
  await setUpBuyer();
  await useCommands();
  await useTerminal();
} catch (error) {
  console.error(`FAIL  ${error.stack}\n${await page.locator('body').innerText()}`);
  process.exitCode = 1;
}
await context.close();
if (agent?.kill()) await once(agent, 'exit');

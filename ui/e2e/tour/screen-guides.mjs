import assert from 'node:assert/strict';
import { eventually } from '../forms/stage.mjs';

const SCENE_TIMEOUT_MS = 300_000;

const numbersIn = (text) => (text.match(/\d[\d,]*(\.\d+)?/g) ?? []).map((digits) => Number(digits.replaceAll(',', '')));
const firstNumbers = async (locator) => (await locator.allInnerTexts()).map((text) => numbersIn(text)[0]);
const sum = (values) => values.reduce((total, value) => total + value, 0);

async function open({ page }, part) {
  await page.getByTestId('door-tour').click();
  await page.locator(`[data-part=${part}] [data-open]`).click();
  await page.locator('[data-door]:not([data-door=tour]) [data-testid=account]').waitFor();
}

/** Plays a scene, or shows its last run, and returns the texts of its steps. */
async function play({ page }, scene) {
  await page.getByTestId('door-tour').click();
  await page.locator(`[data-scene=${scene}]`).click();
  const run = page.locator('main [data-state=done], main [data-state=failed]');
  assert.equal(await run.getAttribute('data-state', { timeout: SCENE_TIMEOUT_MS }), 'done');
  await page.locator('#live-market svg path').first().waitFor({ state: 'attached' });
  return run.locator('ol > li').allInnerTexts();
}

/** The fixing lies among its sources, and the scene moves it by 30 %. */
async function index(user) {
  await open(user, 'index');
  await user.page.getByRole('button', { name: /^H100 / }).click();
  const sources = user.panel(user.say('How many prices become one', '多个报价如何汇成一个价格'));
  await eventually(async () => {
    const [fixing] = numbersIn(await sources.getByText(/^(Fixing|定盘价)/).textContent());
    const [count, low, high] = numbersIn(await sources.locator('> p').innerText());
    assert.equal(await sources.locator('circle[data-hollow=false]').count(), count);
    assert.ok(low <= fixing && fixing <= high);
  });
  const steps = await play(user, 'index_jump');
  const [before, after] = numbersIn(steps.find((text) => /^(The index|指数)/.test(text)));
  assert.ok(Math.abs(Math.abs(after / before - 1) - 0.3) < 0.05, `from ${before} to ${after}`);
}

/** The layers pay the whole debt, and the members stand in the order of their margin used. */
async function clearing(user) {
  const { page } = user;
  await play(user, 'member_default');
  const waterfall = page.locator('main ol > li:has(ul)');
  const [debt] = await firstNumbers(waterfall);
  assert.ok(Math.abs(sum(await firstNumbers(waterfall.locator('b'))) - debt) < 0.05);
  await open(user, 'clearing');
  const members = user.panel(user.say('Members by margin used', '会员保证金占用')).locator('li b', { hasText: '%' });
  await members.first().waitFor();
  const shares = (await members.allInnerTexts()).map((text) => numbersIn(text).at(-1));
  assert.deepEqual(
    shares,
    shares.toSorted((a, b) => b - a),
  );
  await page.locator('#waterfall li').nth(3).waitFor();
}

/** The case names the trader and draws the cancelled orders, and two officers decide it. */
async function supervision(user) {
  const { page, say } = user;
  const spoofing = page.getByRole('button', { name: /· .*(Layering|Spoofing|分层挂单|虚假申报)/ }).first();
  await play(user, 'spoofing');
  await open(user, 'supervision');
  await spoofing.click();
  await page.locator('#case circle[data-hollow=true]').first().waitFor();
  assert.doesNotMatch(await page.getByTestId('traders').innerText(), /^(Account|账户)/);
  await user.button(say('Replay', '回放'), user.row(say('Cancelled', '已撤单'))).click();
  await page.getByRole('slider').waitFor();
  await user.ask(say('Propose', '提议'), { [say('Note or reason', '备注或理由')]: 'Layering' });
  await page.getByTestId('role').click();
  await Promise.all([page.waitForEvent('load'), page.getByTestId('role-approver').click()]);
  await spoofing.click();
  await user.ask(say('Approve: Warn', '批准: 警告'));
  await user.see(say('Warn', '警告'), spoofing);
  await switchTo(user, 'trader');
}

/** A smaller quote size reaches the quotes. */
async function maker(user) {
  const { page, say } = user;
  // A run in the other language must have something to change.
  const lots = say(5, 4);
  await open(user, 'maker');
  await user.panel(say('Profit today', '今日盈亏')).waitFor();
  await page.getByLabel(say('Quote size, lots', '报价数量（手）')).fill(String(lots));
  await user.button(say('Apply', '应用')).click();
  await eventually(async () => assert.equal(Math.max(...(await firstNumbers(page.getByText(/^×\d+$/)))), lots));
}

/** The venues' parts add up to the order, and the payment reads as a sentence. */
async function broker(user) {
  const { page, say } = user;
  await open(user, 'broker');
  await user.see(say(/proposes a deposit of 900,000,000\.00/, /入金 900,000,000\.00/));
  const shownOrder = page.locator('main button[aria-current=true]');
  const before = await shownOrder.allInnerTexts();
  await user.button(say('Buy', '买入')).click();
  const routing = user.panel(say('Where the order went', '委托去向'));
  await eventually(async () => {
    assert.notDeepEqual(await shownOrder.allInnerTexts(), before);
    assert.match(await routing.innerText(), /8000 \/ 8000/);
    assert.equal(sum(await firstNumbers(routing.locator('li b'))), 8_000);
  });
}

/** The card's price is the form's, and then the machine's. */
async function machine(user) {
  const { page } = user;
  await open(user, 'renting');
  await page.locator('a[href="#machines/now"]').first().click();
  const card = page.getByTestId('gpu-cards').getByRole('button', { name: /^H100 .* 80 GB/ });
  await card.click();
  const hourly = page.getByTestId('hourly-price').locator('b');
  await hourly.waitFor();
  await eventually(async () =>
    assert.deepEqual(await firstNumbers(hourly), await firstNumbers(card.locator('strong'))),
  );
  const [price] = await firstNumbers(hourly);
  await page.locator('main form [type=submit]').click();
  await page.waitForURL(/#machines\/instances\//);
  await user.see(String(price));
}

/** An account that has hedged still opens on the price of the next hedge. */
async function hedge(user) {
  const { page } = user;
  await open(user, 'index');
  await page.getByTestId('door-hedge').click();
  await page.getByTestId('review').click();
  await page.getByTestId('lock-in').click();
  await page.getByTestId('next-step').waitFor();
  await page.reload();
  await page.locator('[data-testid=offer] [role=radiogroup]').waitFor();
  await page.getByTestId('review').waitFor();
}

async function switchTo({ page }, role) {
  await page.getByTestId('role').click();
  await Promise.all([page.waitForEvent('load'), page.getByTestId(`role-${role}`).click()]);
  await page.getByTestId('account').waitFor();
}

async function openFinance({ page }, tab) {
  await page.getByTestId('door-finance').click();
  await page.getByTestId(`page-${tab}`).click();
}

/** The borrower and the lender see the guide's instalment, and the draw holds back its reserve. */
async function borrow(user) {
  const { page, say } = user;
  const card = page.getByTestId('deal');
  const openLoan = async (state) => {
    await openFinance(user, 'loans');
    await user.row(state).filter({ hasText: '50,000.00' }).getByRole('link').click();
    await user.see('1,613.36', card);
  };
  await switchTo(user, 'provider');
  await openFinance(user, 'loans');
  for (const figure of ['46,773.28', '1,613.36', '8,080.9']) await user.see(figure, card);
  await user.offer(say('Request a loan', '申请贷款'));
  await switchTo(user, 'trader');
  await openLoan(say('requested', '申请中'));
  await user.ask(say('Lend', '放贷'));
  await switchTo(user, 'provider');
  await openLoan(say('active', '生效中'));
  await user.ask(say('Draw', '支用'));
  await user.see(say('Reserve 3,226.72', '储备金 3,226.72'));
  await user.ask(say('Repay in full', '全部提前还款'));
  await user.see(say('repaid', '已还清'));
  await switchTo(user, 'trader');
}

/** An investment waits for its units, and a request shows its instalments before the lender's cash is held. */
async function invest(user) {
  const { page, say } = user;
  await openFinance(user, 'funds');
  await page.getByRole('button', { name: /^H100-2X/ }).click();
  await user.ask(say('Invest', '申购'), { [say('Amount', '金额')]: '10,000' });
  await user.row('H100-2X', user.panel(say('Your units', '我的份额'))).waitFor();
  await openFinance(user, 'loans');
  await user.row(say('requested', '申请中')).getByRole('link').click();
  await user.see(say('Bad case', '不利情形'), page.getByTestId('deal'));
  await user.ask(say('Lend', '放贷'));
  await user.see(say('active', '生效中'), page.locator('main h2'));
}

/** The page follows the system's theme, until the user chooses the other one. */
async function theme({ page }) {
  await page.emulateMedia({ colorScheme: 'light' });
  await page.locator('html[data-theme=light]').waitFor();
  await page.getByTestId('theme').click();
  await page.reload();
  await page.locator('html[data-theme=dark] [data-testid=account]').waitFor();
}

// Supervision is early, because it replays the paused business date, and the page gives that four seconds.
export const GUIDES = { theme, supervision, hedge, borrow, invest, machine, maker, broker, index, clearing };

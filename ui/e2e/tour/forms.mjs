/** The customer's forms, each sent as it opens. */
import { assertAccepted, untilAnswered } from './calls.mjs';

async function sendTicket(user, address, contract) {
  const { page } = user;
  await user.go(address);
  await page.getByTestId('instrument').filter({ hasText: contract }).waitFor();
  await page.locator('[data-testid=book] [data-side=ask] button').first().waitFor();
  await page.getByTestId('fate').waitFor();
  await assertAccepted(page, 'private/buy', async () => {
    await page.getByTestId('submit').click();
    await page.locator('[data-testid=outcome][data-kind]').waitFor();
  });
}

const future = (user) => sendTicket(user, 'trade', /^H100-\w+$/);

const option = (user) => sendTicket(user, 'options', /-C$/);

async function hedge({ page, go }) {
  await go('hedge');
  // An account with a position is shown its hedges first.
  await page.getByTestId('review').or(page.getByTestId('diary')).first().waitFor();
  await untilAnswered(page);
  const priceTab = page.locator('[data-testid=offer] [role=radiogroup] label').first();
  if (await priceTab.isVisible()) await priceTab.click();
  await page.getByTestId('review').click();
  await assertAccepted(page, 'private/buy', async () => {
    await page.getByTestId('lock-in').click();
    await page.getByTestId('next-step').waitFor();
  });
}

async function payoff(user) {
  await user.go('payoffs');
  await user.send(/^Buy at/);
  await user.see('Lots filled');
}

async function fund(user) {
  await user.go('finance/funds');
  await user.ask('Invest');
}

async function instance(user) {
  await user.go('machines/now');
  await user.send(/^Start /);
  await user.page.waitForURL(/#machines\/instances\//);
}

async function lease(user) {
  await user.go('machines/period');
  await user.send(/^Rent for/);
  await user.page.waitForURL(/#machines\/leases\//);
}

async function leaseBid(user) {
  await user.go('machines/book');
  // A bid's price is the customer's own, and has no default.
  await user.send(/^(Bid, and hold|Place bid)/, { 'Price each, per hour (USD)': '1.40' });
  await user.row('1.40', user.panel('Your orders')).waitFor();
}

async function brokerOrder(user) {
  await user.go('broker');
  await user.button('Buy').click();
  await user.panel('Orders').getByText(/web-/).first().waitFor();
}

export const FORMS = [hedge, future, option, payoff, fund, instance, lease, leaseBid, brokerOrder];

const RENT = { request_id: 'rent', model: 'H100', gpus: 8, hours: 240, max_price: 1.2 };

/** A provider with a lease of ten days, which is cheaper than any other story's. */
async function landlord(stage) {
  const [seller, tenant] = [await stage.provider(1.2), await stage.customer('tenant')];
  const { agent_id, currency } = await stage.call(tenant, 'public/grid.get_info');
  await stage.call(tenant, 'private/calx.set_allowance', { agent_id, currency, amount: 10_000 });
  await stage.call(tenant, 'private/grid.rent', RENT);
  return seller;
}

/** A provider borrows, sells rent and offers a swap; an investor takes each, and pools the loan. */
export async function credit(user, stage) {
  const { page } = user;
  const [borrower, lender] = [await landlord(stage), await stage.customer('lender')];
  const openRequest = () => user.row('requested').getByRole('link').click();
  await user.arrive(borrower, 'finance/loans');
  await user.ask('Register graded GPUs');
  const terms = { Commitment: '40,000', Months: 24, 'Max loan-to-value, % (optional)': 70 };
  await user.ask('Request a loan', terms, { screen: 'loan-dialog' });
  await openRequest();
  await user.ask('Withdraw');
  await user.go('finance/loans');
  await user.ask('Request a loan', terms);
  await user.see('requested');
  await user.look('loans');
  await user.go('finance/receivables');
  await user.ask('Sell rent', { 'Face value': 1000 }, { reviewed: true });
  await user.see('offered');
  await user.go('finance/swaps');
  const swap = {
    'First day': '2027-02-01',
    'Last day': '2027-02-07',
    'Fixed price': '2.40',
    'Min GPU-hours': 500,
    'Max GPU-hours': 600,
  };
  await user.ask('Fix my cost', swap, { reviewed: true });
  await user.ask('Withdraw');
  await user.ask('Fix my revenue', swap, { reviewed: true });
  await user.see('offered');

  await user.arrive(lender, 'finance/swaps');
  await user.ask('Take the other side');
  await user.see('active');
  await user.look('swaps');
  await user.go('finance/receivables');
  await user.ask('Buy');
  await user.see('active');
  await user.look('receivables');
  await user.go('finance/loans');
  await openRequest();
  await user.ask('Lend');
  await user.see('active');
  const loan = new URL(page.url()).hash.slice(1);

  await user.arrive(borrower, loan);
  await user.ask('Draw');
  await user.ask('Repay part', { Amount: 1000 });
  await user.see(/^39,000\.\d\d/);
  await user.look('loan');

  await user.arrive(lender, 'finance/pools');
  await user.ask('Create a pool');
  await user.ask('Offer', { Units: 100, Price: '1.00' });
  await user.see('1.0000', user.panel('Units for sale'));
  await user.look('pools');
  await user.arrive(borrower, 'finance/pools');
  await user.ask('Buy', { Units: 40 });
  await user.ask('Bid for units', { Units: 10, Price: '0.95' });
  await user.see('0.9500', user.panel('Bids'));
  await user.arrive(lender, 'finance/pools');
  await user.ask('Sell');
  await user.ask('Withdraw', {}, { within: user.panel('Units for sale') });
  await user.arrive(borrower, loan);
  await user.ask('Repay in full');
  await user.see('repaid');
  await user.go('finance/movements');
  await user.look('payments');
}

/** A put is requested and underwritten, and a fund is bought and, after a settlement, redeemed. */
export async function invest(user, stage) {
  const [holder, insurer] = [await stage.customer('investor'), await stage.customer('insurer')];
  await stage.operate('fixing --product H100 --price 2.50 --final');
  await user.arrive(holder, 'finance/policies');
  const put = { 'Resale index': 'H100', GPUs: 8, Strike: 2, Expiry: '2027-06-30', Premium: 1 };
  await user.ask('Request a residual-value put', put, { reviewed: true });
  await user.see('offered');
  await user.arrive(insurer, 'finance/policies');
  await user.ask('Underwrite');
  await user.see('active');
  await user.look('policies');

  await user.go('finance/funds');
  await user.ask('Invest', { Amount: '20,000' });
  await user.see('20,000.00', user.panel('Your units'));
  await user.look('funds');
  await stage.operate('clock --set 2027-01-13T10:00:00Z');
  await user.ask('Redeem', { Units: 10 });
  await user.go('statements');
  await user.download(user.page.getByRole('button', { name: '2027-01-12 CSV' }));
}

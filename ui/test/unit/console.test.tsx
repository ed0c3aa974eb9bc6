import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import SetupPage from '../../src/screens/operate/SetupPage';
import { HomeView } from '../../src/sections/home/HomeView';
import InboxPage from '../../src/screens/operate/InboxPage';
import { show } from './showWithAnswers';

const step = (id: string, state: string, command: string) => ({
  id,
  kind: 'step',
  state,
  text: '',
  setting: '',
  command,
});

it('the checklist shows the commands of open steps only', async () => {
  const checks = [step('mail', 'done', 'calx operate test-mail'), step('backup', 'open', 'calx backup v --out FILE')];
  show(SetupPage, { get_readiness: { checks, problems: [] } }, ['operator']);
  await screen.findByText(/1 of 2 steps are done/);
  expect(screen.queryByText('calx backup v --out FILE')).not.toBeNull();
  expect(screen.queryByText('calx operate test-mail')).toBeNull();
});

it('the inbox lists what waits in each service, and decides a dispute', async () => {
  const call = show(
    InboxPage,
    {
      get_readiness: { checks: [], problems: ['index: the fixing of H100 is held'] },
      get_proposals: [{ proposal_id: 3, privilege: 'set_house_capital' }],
      get_provider_accounts: [
        { account_id: 4, admission: 'waiting', clusters: [] },
        { account_id: 5, admission: 'admitted', clusters: [] },
      ],
      get_contested_leases: [{ lease_id: 7, provider: 'rack', notes: [{ text: 'It was down.' }] }],
    },
    ['operator'],
  );
  for (const text of ['Held price', /H100 is held/, /Proposal 3/, 'Account 4']) await screen.findByText(text);
  expect(screen.queryByText('Account 5')).toBeNull();

  fireEvent.click(screen.getByRole('button', { name: 'Decide' }));
  screen.getByText('It was down.');
  fireEvent.change(screen.getByLabelText('Decision'), { target: { value: 'buyer' } });
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.resolve_dispute', { lease_id: 7, upheld: true }));
});

it('the inbox approves a sweep, and then asks for its transfer', async () => {
  const sweep = (sweep_id: number, state: string) => ({
    ...{ sweep_id, state, amount: 800, currency: 'USD', reference: `CALXS00000000${sweep_id}` },
  });
  const none = { get_proposals: [], get_provider_accounts: [], get_contested_leases: [] };
  const get_sweeps = [sweep(3, 'proposed'), sweep(2, 'approved'), sweep(1, 'paid')];
  const answers = { ...none, get_readiness: { checks: [], problems: [] }, get_sweeps };
  const call = show(InboxPage, answers, ['operator'], { records: true }, { senderId: 2, role: 'operator' });
  await screen.findByText(/Sweep 3 of 800.00 USD/);
  expect(screen.getByText(/^Transfer 800.00 USD/).textContent).toContain('CALXS000000002');

  fireEvent.click(screen.getByRole('button', { name: 'Approve' }));
  fireEvent.submit(screen.getByRole('form'));
  const signature = 'signed: calx operator approves sweep 3 of 800 USD';
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/records.approve_sweep', { sweep_id: 3, signature }));
});

it('buying units, lending and borrowing leave the total on Home as it was', async () => {
  // Of 1,000, 250 went into units and 300 into a loan, and 200 were borrowed.
  const cash = { total: 650, equity: 650, free: 650, margin: 0, options: 0, set_aside: 0, history: [] };
  const loan = (loan_id: number, role: string, state: string, outstanding: number) => ({
    ...{ loan_id, role, state, outstanding, currency: 'USD' },
  });
  show(HomeView, {
    get_summary: {
      balances: [{ currency: 'USD', ...cash, held_for_compute: 0, held_for_finance: 0, held_for_other: 0 }],
      loans: [
        loan(1, 'lender', 'active', 300),
        loan(2, 'borrower', 'active', 200),
        loan(3, 'borrower', 'requested', 90),
      ],
      units: [
        { symbol: 'H100-1X', units: 10, currency: 'USD', value: 250, investing: 0 },
        { symbol: 'BASE-1X', units: 1, currency: 'EUR', value: 40, investing: 0 },
      ],
      ...{ positions: [], position_count: 0, leases: [], jobs: [], month: [], attention: [], unavailable: [] },
    },
  });
  expect((await screen.findByText('Total', { selector: 'dt' })).parentElement!.textContent).toContain('1,000.00');
});

import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import ContractsView from '../../src/screens/compute/ContractsView';
import { show } from './showWithAnswers';

const terms = { model: 'H100', gpus: 8, start_s: 1_800_057_600, months: 24, pricing: 'fixed', grade: 'c' };
const amounts = {
  price: 2.5,
  rent: 350_880,
  first_instalment: 14_880,
  buyer_deposit: 33_600,
  provider_deposit: 35_088,
};
const answer = { answer_id: 2, provider: 'north', simulated: false, confirmation: 'Machines: 8 H100', ...amounts };
const venue = {
  get_contracts: { contracts: [] },
  get_renewal_allowance: { amount: 0 },
  get_info: { agent_id: 20, currency: 'USD' },
  get_holds: [],
};
const allowed = (amount: number) => ['private/calx.set_allowance', { agent_id: 20, currency: 'USD', amount }];
const fill = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });

it('a buyer posts a tender that starts at midnight UTC', async () => {
  const call = show(ContractsView, { ...venue, get_tenders: { tenders: [] } });
  fireEvent.click(await screen.findByText('Post a tender'));
  fill('GPUs', '8');
  fill('First day (UTC)', '2027-01-16');
  fill('Months', '24');
  fireEvent.submit(screen.getByRole('form'));
  const posted = expect.objectContaining({ terms: { ...terms, grade: undefined } }) as object;
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.post_tender', posted));
});

it('a provider answers, and allows its deposit and calls', async () => {
  const tender = { tender_id: 1, terms, own: false, answers: [] };
  const answered = { ...tender, answers: [answer] };
  const call = show(ContractsView, { ...venue, get_tenders: { tenders: [tender] }, answer_tender: answered });
  fireEvent.click(await screen.findByText('Answer'));
  fill('Price of a GPU-hour', '2.50');
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(call).toHaveBeenCalledWith(...allowed(35_088 + 350_880)));
  expect(call).toHaveBeenCalledWith('private/grid.answer_tender', { tender_id: 1, price: 2.5 });
});

it('a buyer reads the confirmation before it signs', async () => {
  const tenders = [{ tender_id: 1, terms, own: true, answers: [answer] }];
  const call = show(ContractsView, { ...venue, get_tenders: { tenders } });
  fireEvent.click(await screen.findByText('Sign'));
  await screen.findByText('Machines: 8 H100');
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.accept_answer', { tender_id: 1, answer_id: 2 }));
  expect(call).toHaveBeenCalledWith(...allowed(33_600 + 2 * 350_880));
});

it('a provider whose buyer has not met a call can terminate, and has nothing to pay', async () => {
  const security = { held: 33_600, guaranteed: 0, titles: 0, required: 168_000 };
  const contract = {
    ...{ contract_id: 7, state: 'active', side: 'provider', ...terms, ...answer, damages: 0 },
    months: [{ start_s: terms.start_s, due_s: 0, rent: 14_880 }],
    buyer_security: { ...security, call_due_s: terms.start_s },
    provider_security: security,
  };
  const call = show(ContractsView, {
    ...venue,
    get_tenders: { tenders: [] },
    get_contracts: { contracts: [contract] },
  });
  fireEvent.click(await screen.findByText('Terminate'));
  expect(screen.queryByText('Pay now')).toBeNull();
  fireEvent.submit(screen.getByRole('form'));
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.terminate_contract', { contract_id: 7 }));
});

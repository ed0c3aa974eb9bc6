import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { KeysPanel } from '../../src/screens/access/KeysPanel';
import { ServedModels } from '../../src/screens/compute/ServedModels';
import { Share } from '../../src/screens/compute/Share';
import { OrphansPanel } from '../../src/sections/account/OrphansPanel';
import { show } from './showWithAnswers';

it('an admin keeps what waits, and is not asked about the rest', async () => {
  const waiting = { kind: 'job', id: '5', label: 'train', user_id: 7, waiting_since: 1 };
  const call = show(OrphansPanel, {
    get_makers: [waiting, { kind: 'job', id: '6', label: 'other', user_id: 8 }],
    get_leavers: [],
  });
  fireEvent.click(await screen.findByText('Keep'));
  expect(screen.queryByText('other (6)')).toBeNull();
  fireEvent.submit(screen.getByRole('form'));
  const decision = { kind: 'job', id: '5', keep: true };
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.decide_orphans', decision));
});

it('an owner shares an instance', async () => {
  const answers = { get_sharing: { user_id: 7, shared: false, may_share: true } };
  const call = show(() => <Share kind="instance" id="box" />, answers);
  fireEvent.click(await screen.findByText('Share'));
  fireEvent.submit(screen.getByRole('form'));
  const request = { kind: 'instance', id: 'box', shared: true };
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.set_sharing', request));
});

it('an owner shares a served model', async () => {
  const call = show(ServedModels, {
    get_services: [{ name: 'llm', state: 'ready', cost: 3 }],
    get_sharing: { user_id: 7, shared: false, may_share: true },
  });
  fireEvent.click(await screen.findByText('Share'));
  fireEvent.submit(screen.getByRole('form'));
  const request = { kind: 'service', id: 'llm', shared: true };
  await waitFor(() => expect(call).toHaveBeenCalledWith('private/grid.set_sharing', request));
});

it('a renter is offered only keys that read or rent', async () => {
  show(() => <KeysPanel />, { list_api_keys: [] }, ['read', 'rent']);
  fireEvent.click(await screen.findByRole('button', { name: /key/i }));
  const offered = screen.getAllByRole<HTMLOptionElement>('option').map(({ value }) => value);
  expect(offered).toEqual(['trade:read', 'rent']);
});

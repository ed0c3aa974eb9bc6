import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import i18next from 'i18next';
import { expect, it } from 'vitest';
import { MarketsPanel } from '../../src/screens/operate/MarketsPanel';
import ProposalsPanel from '../../src/screens/operate/ProposalsPanel';
import { HaltCover } from '../../src/screens/shared/HaltCover';
import { encode } from '../../src/services/operate/command';
import { h100, stubExchange } from './stubExchange';

it('an operator sees each market, and what halting or resuming it needs', () => {
  const exchange = stubExchange();
  exchange.phases({ COMPUTE: 'open', POWER: 'halted' });
  render(<MarketsPanel />, { wrapper: exchange.wrapper });
  const texts = screen.getAllByRole('listitem').map(({ textContent }) => textContent);
  expect(texts[0]).toContain('Choose an operator key to halt it.');
  expect(texts[1]).toContain('Halted');
  expect(texts[1]).toContain('Choose an operator key to resume it.');
});

it('a halt covers the ticket with its time and, in the language of the page, its reason', async () => {
  const exchange = stubExchange();
  exchange.phases({ COMPUTE: 'halted' }, { COMPUTE: { sinceMs: 3_600_000, reason: 'Prices are being checked.' } });
  const { container } = render(<HaltCover product="H100" instrument={h100} />, { wrapper: exchange.wrapper });
  expect(container.textContent).toContain('Since 01:00:00 UTC. Prices are being checked.');
  await i18next.changeLanguage('zh');
  expect(container.textContent).toContain('正在核查价格');
  await i18next.changeLanguage('en');
  act(() => exchange.phases({ COMPUTE: 'open' }));
  expect(container.textContent).toBe('');
  act(() => exchange.haltContract(h100.name, { sinceMs: null, reason: 'Bad prints' }));
  expect(container.textContent).toContain('Trading in H100-31DEC26 is halted Bad prints');
});

it('an operator reads what another has ordered and signs the same, but nothing that the page cannot read', async () => {
  const exchange = stubExchange();
  const payment = encode('Withdraw', { accountId: 7, currency: 1, amountMicros: 2_500_000 });
  const waiting = { sinceMs: 0, expiresMs: 3_600_000, privilege: 'withdraw', command: payment };
  exchange.operate(2, [
    { ...waiting, id: 1, senderId: 1 },
    { ...waiting, id: 2, senderId: 2 },
    { ...waiting, id: 3, senderId: 1, privilege: 'set_market_guards', command: payment.slice(0, -1) },
  ]);
  render(<ProposalsPanel />, { wrapper: exchange.wrapper });
  const [first, own, unread] = (await screen.findAllByRole('listitem')).map(({ textContent }) => textContent);
  expect(first).toContain('Pays 2.50 EUR out of account 7');
  expect(own).toContain('Another operator must approve');
  expect(unread).toContain('set market guards');
  fireEvent.click(screen.getByRole('button', { name: 'Approve' }));
  expect(exchange.order).toHaveBeenCalledExactlyOnceWith(payment);
  const withdraw = screen.getAllByRole<HTMLButtonElement>('button', { name: 'Withdraw' })[2]!;
  await waitFor(() => expect(withdraw.disabled).toBe(false));
  fireEvent.click(withdraw);
  await waitFor(() => expect(exchange.halt).toHaveBeenCalledExactlyOnceWith('proposal', 3));
});

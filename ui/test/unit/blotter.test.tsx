import { act, fireEvent, render, screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { OrdersTable } from '../../src/screens/blotter/OrdersTable';
import { PositionsTable } from '../../src/screens/blotter/PositionsTable';
import { notices } from '../../src/screens/notices/noticesStore';
import { marginCallPrice } from '../../src/services/account/marginCall';
import { parseOrder, parsePosition, parseSides } from '../../src/services/account/records';
import { orderParams } from '../../src/services/account/tradingService';
import { h100, stubExchange } from './stubExchange';

const order = parseOrder({
  order_id: '7',
  instrument_name: h100.name,
  direction: 'buy',
  order_type: 'limit',
  price: 2.46,
  amount: 5,
})!;

describe('an order in the list', () => {
  const start = () => {
    const exchange = stubExchange();
    render(<OrdersTable orders={[order]} />, { wrapper: exchange.wrapper });
    act(() => screen.getByLabelText('Change order 7').click());
    const type = (label: string, value: string) =>
      fireEvent.change(screen.getByLabelText(label, { selector: 'input' }), { target: { value } });
    const press = (key: string) => fireEvent.keyDown(screen.getByLabelText('Lots', { selector: 'input' }), { key });
    return { ...exchange, type, press };
  };

  it('is changed where it stands, in what was changed alone', () => {
    const { amend, type, press } = start();
    type('Price', '2,48');
    type('Lots', '8');
    press('Enter');
    expect(amend).toHaveBeenCalledExactlyOnceWith('7', { price: 2.48, lots: 8 });
    expect(screen.queryByLabelText('Lots', { selector: 'input' })).toBeNull();
  });

  it('is left as it was by Escape, by the same figures, and by what is no number', () => {
    const { amend, type, press } = start();
    type('Price', 'x');
    press('Enter');
    expect(notices.getState().list.at(-1)?.text).toContain('Enter a number');
    type('Price', '2.46');
    press('Enter');
    act(() => screen.getByLabelText('Change order 7').click());
    press('Escape');
    expect(amend).not.toHaveBeenCalled();
  });
});

describe('an order with exits', () => {
  it('says where its position ends, and the exit says whose it is', () => {
    const entry = {
      order_id: '8',
      instrument_name: h100.name,
      price: 2.46,
      amount: 5,
      otoco_config: [
        { type: 'limit', price: 2.6 },
        { type: 'stop_market', trigger_price: 2.4 },
      ],
    };
    const exit = { ...entry, order_id: '9', direction: 'sell', price: 2.6, primary_order_id: '8' };
    const orders = [entry, { ...exit, otoco_config: entry.otoco_config.slice(1) }].map((raw) => parseOrder(raw)!);
    render(<OrdersTable orders={orders} />, { wrapper: stubExchange().wrapper });
    const [first, second] = screen.getAllByRole('row').slice(1);
    expect(first!.textContent).toContain('Profit 2.60Stop 2.40');
    expect(second!.textContent).toContain('ExitStop 2.40');
  });
});

describe('a position', () => {
  const position = parsePosition({
    instrument_name: h100.name,
    size: -3,
    average_entry_price: 2.5,
    floating_profit_loss: -10,
    profit_loss_since_entry: 219,
  })!;

  it('names its average entry, the result today and the result since entry', () => {
    const { wrapper } = stubExchange();
    const { container } = render(<PositionsTable positions={[position]} />, { wrapper });
    const cells = [...container.querySelectorAll('th')].map((head, at) => [
      head.textContent,
      container.querySelectorAll('td')[at]?.textContent,
    ]);
    expect(cells).toContainEqual(['Average entry', '2.50']);
    expect(cells).toContainEqual(['P&L today', '-10.00']);
    expect(cells).toContainEqual(['P&L since entry', '+219.00']);
  });

  it('is closed by the opposite order at the market, after a question', async () => {
    const { wrapper, place } = stubExchange();
    place.mockResolvedValue({ order: null, filledLots: 1 });
    render(<PositionsTable positions={[position]} />, { wrapper });
    act(() => screen.getByLabelText(`Close the position in ${h100.name}`).click());
    expect(place).not.toHaveBeenCalled();
    await act(() => Promise.resolve(screen.getByTestId('confirm-order').click()));
    expect(place).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ side: 'buy', lots: 3, priceTicks: null }));
    expect(notices.getState().list.at(-1)?.text).toContain('2 lots of H100-31DEC26 are still open');
  });

  it('has a row for each side that is kept apart, whose button closes that side', async () => {
    const sides = parseSides({
      instrument_name: h100.name,
      size: 0,
      direction: 'zero',
      sides: [
        { direction: 'buy', size: 2, average_entry_price: 2.51 },
        { direction: 'sell', size: 2, average_entry_price: 2.49 },
      ],
    });
    const { wrapper, place } = stubExchange();
    place.mockResolvedValue({ order: null, filledLots: 2 });
    render(<PositionsTable positions={sides} />, { wrapper });
    const [long, short] = screen.getAllByRole('row').slice(1);
    expect(long!.textContent).toContain('2.51');
    expect(short!.textContent).toContain('2.49');
    act(() => screen.getAllByLabelText(`Close the position in ${h100.name}`)[1]!.click());
    await act(() => Promise.resolve(screen.getByTestId('confirm-order').click()));
    expect(place).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ side: 'buy', lots: 2, closesSide: true }));
    const closing = { instrument: h100, side: 'buy', lots: 2, priceTicks: null, postOnly: false } as const;
    const params = orderParams({ ...closing, timeInForce: 'immediate_or_cancel', closesSide: true });
    expect(params.position_effect).toBe('close');
  });
});

describe('the price of a margin call', () => {
  const future = { kind: 'future', contractSize: 730 };

  it('is where the account has no free money left', () => {
    // 7,300 USD are gone when 10 lots of 730 GPU-hours have moved by 1 USD.
    expect(marginCallPrice({ lots: 10, markPrice: 2.5 }, future, { available: 7_300 })).toBeCloseTo(1.5);
    expect(marginCallPrice({ lots: -10, markPrice: 2.5 }, future, { available: 7_300 })).toBeCloseTo(3.5);
  });

  it('is none where the price cannot fall so far, and for options', () => {
    expect(marginCallPrice({ lots: 1, markPrice: 2.5 }, future, { available: 7_300 })).toBeNull();
    const option = { ...future, kind: 'option' };
    expect(marginCallPrice({ lots: -10, markPrice: 2.5 }, option, { available: 7_300 })).toBeNull();
  });
});

import { usePolled } from '../../screens/compute/useGrid';
import { List, useFinance } from './parts';

interface Bid {
  id: number;
  symbol: string;
  buyer: number;
  units: number;
  price: number;
}

/** Standing bids for the units of funds and tranches. */
export function Bids() {
  const { format, me, asking, button, form, send, fault } = useFinance();
  return (
    <List
      title="bids"
      answer={usePolled<Bid[]>('private/finance.get_bids')}
      columns={{
        symbol: (row) => row.symbol,
        units: (row) => format.lots(row.units),
        price: (row) => format.decimal(row.price, 4),
      }}
      actions={({ id, buyer, units: left }) =>
        buyer === me
          ? button('cancel', () => send('cancel_bid', { id }))
          : asking('sell', 'units', left, (units) => send('sell_units', { id, units }))
      }
    >
      {form('placeBid', { symbol: '', units: '', price: '' }, ({ text, number, decimal }) => {
        const bid = { symbol: text('symbol'), units: number('units'), price: decimal('price') };
        return send('bid_units', bid, bid.units * bid.price);
      })}
      {fault}
    </List>
  );
}

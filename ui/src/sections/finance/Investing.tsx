import { useState } from 'react';
import { usePolled } from '../../screens/compute/useGrid';
import { LineChart } from '../../screens/shared/LineChart';
import { Segmented } from '../../screens/shared/Segmented';
import { List, useFinance } from './parts';
import type { Word } from './texts';

interface Fund {
  symbol: string;
  leverage: number;
  fee: number;
  nav: number;
  units: number;
  tracking_difference: number;
  positions: Record<string, number>;
  history: { date: string; nav: number; benchmark: number }[];
}

export function Funds() {
  const { t, format, money, percent, asking, send, fault } = useFinance();
  const funds = usePolled<Fund[]>('public/finance.get_funds');
  const [chosen, setChosen] = useState('');
  const shown = funds.value?.find(({ symbol }) => symbol === chosen) ?? funds.value?.[0];
  return (
    <List
      title="funds"
      answer={funds}
      columns={{
        symbol: (fund) => fund.symbol,
        leverage: (fund) => `${fund.leverage}×`,
        nav: (fund) => format.decimal(fund.nav, 4),
        units: (fund) => format.lots(fund.units),
        fee: (fund) => percent(fund.fee),
        tracking: (fund) => percent(fund.tracking_difference),
        futures: (fund) =>
          Object.entries(fund.positions)
            .map(([name, lots]) => `${format.signedLots(lots)} ${name}`)
            .join(', '),
      }}
      actions={({ symbol }) =>
        asking('invest', 'amount', 10_000, (amount) => send('create_units', { symbol, amount }, amount))
      }
    >
      <p className="muted">{t.dealing}</p>
      {fault}
      {shown && shown.history.length > 1 && (
        <>
          <div>
            <Segmented
              label={t.symbol}
              value={shown.symbol}
              onChange={setChosen}
              options={funds.value!.map(({ symbol }) => ({ value: symbol, text: symbol }))}
            />
          </div>
          <LineChart
            label={shown.symbol}
            number={money}
            ticks={shown.history.map(({ date }) => date)}
            lines={(['benchmark', 'nav'] as const).map((key) => ({
              name: t[key],
              values: shown.history.map((day) => day[key]),
            }))}
          />
        </>
      )}
    </List>
  );
}

/** The account's units of funds and tranches, and everybody's offers. */
export function Units() {
  const { format, money, me, asking, button, form, send, fault } = useFinance();
  const holdings =
    usePolled<{ symbol: string; units: number; redeeming: number; investing: number; owed: number }[]>(
      'private/finance.get_holdings',
    );
  const offers =
    usePolled<{ id: number; symbol: string; seller: number; units: number; price: number }[]>(
      'private/finance.get_offers',
    );
  const symbols = holdings.value?.filter(({ units }) => units > 0).map(({ symbol }) => symbol) ?? [];
  return (
    <>
      {fault}
      <List
        title="holdings"
        answer={holdings}
        columns={{
          symbol: (row) => row.symbol,
          units: (row) => format.lots(row.units),
          redeeming: (row) => format.lots(row.redeeming),
          investing: (row) => money(row.investing),
          owed: (row) => money(row.owed),
        }}
        actions={({ symbol, units: held, redeeming }) =>
          !symbol.startsWith('POOL') &&
          held > redeeming &&
          asking('redeem', 'units', held - redeeming, (units) => send('redeem_units', { symbol, units }))
        }
      >
        {symbols.length > 0 &&
          form('sell', { symbol: symbols, units: '', price: '' }, ({ text, number, decimal }) =>
            send('offer_units', { symbol: text('symbol'), units: number('units'), price: decimal('price') }),
          )}
      </List>
      <List
        title="offers"
        answer={offers}
        columns={{
          symbol: (row) => row.symbol,
          units: (row) => format.lots(row.units),
          price: (row) => format.decimal(row.price, 4),
        }}
        actions={({ id, seller, units: left, price }) =>
          seller === me
            ? button('cancel', () => send('cancel_offer', { id }))
            : asking('buy', 'units', left, (units) => send('buy_units', { id, units }, units * price))
        }
      />
    </>
  );
}

interface Pool {
  ended: boolean;
  report: {
    month: number;
    regime: Word;
    collected: number;
    losses: number;
    classes: { symbol: string; interest: number; principal: number; balance: number; expected_loss: number }[];
  };
}

/** Each class with its pool's latest report. */
export function Pools() {
  const { t, money, percent, form, send, fault } = useFinance();
  const { value, error } = usePolled<Pool[]>('private/finance.get_pools');
  const classes = value?.flatMap(({ ended, report }) => report.classes.map((each) => ({ ...report, ...each, ended })));
  return (
    <List
      title="pools"
      answer={{ value: classes, error }}
      columns={{
        symbol: (row) => row.symbol,
        month: (row) => row.month,
        state: (row) => t[row.ended ? 'ended' : row.regime],
        collected: (row) => money(row.collected),
        losses: (row) => money(row.losses),
        interest: (row) => money(row.interest),
        principal: (row) => money(row.principal),
        balance: (row) => money(row.balance),
        expectedLoss: (row) => percent(row.expected_loss),
      }}
    >
      {form('securitise', { loanIds: '', senior: '80', rate: '6' }, ({ text, share }) =>
        send('create_pool', {
          loan_ids: text('loanIds')
            .split(/[\s,;，]+/)
            .map(Number),
          terms: {
            tranches: [
              { share: share('senior'), rate: share('rate') },
              { share: Number((1 - share('senior')).toFixed(6)), rate: 0 },
            ],
          },
        }),
      )}
      {fault}
    </List>
  );
}

import { useState } from 'react';
import { Panel } from '../../screens/shared/Panel';
import { Table, type Column } from '../../screens/shared/Table';
import { timeOf, useCall, usePolled } from '../compliance/api';
import css from '../compliance/compliance.module.css';
import { Button, Failure, Labelled } from '../compliance/parts';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import { TEXTS } from './texts';

type Texts = typeof TEXTS.en;

interface Info {
  health: keyof Texts['health'];
  halted?: string;
  chain_id: number;
  portal: string;
  agent_id: number;
  currency: string;
  account_daily_limit: number;
  owed: number;
  vault?: number;
  finalised_block?: number;
  contracts?: { stablecoin: string; feeds: Record<string, string> };
}

interface Transfer {
  transfer_id: number;
  kind: keyof Texts['kinds'];
  state: keyof Texts['states'];
  created_s: number;
  amount?: number;
  asset_id?: number;
  address?: string;
  large: boolean;
  note?: string;
}

const POLL_MS = 2000;
const money = (amount?: number) =>
  amount?.toLocaleString('en-US', { minimumFractionDigits: 2, maximumFractionDigits: 6 });

/** A customer's side of the chain bridge: its state, withdrawals and transfers. */
export function ChainView() {
  const { data, error } = usePolled<Info>('public/bridge.get_info', {}, POLL_MS);
  const withdraws = useVisitor().roles.includes('withdraw');
  return (
    <main className={css.main}>
      <Failure text={error} />
      <div className={css.columns}>
        {data && <Status info={data} />}
        {data && withdraws && <Withdrawal info={data} />}
      </div>
      <div className={css.columns}>
        <Transfers />
      </div>
    </main>
  );
}

function Status({ info }: { info: Info }) {
  const texts = useTranslated(TEXTS);
  const pending = usePolled<{ amount: number }[]>('private/bridge.get_pending_deposits', {}, POLL_MS).data ?? [];
  const facts = [
    [texts.chain, info.chain_id],
    [texts.block, info.finalised_block],
    [texts.vault, money(info.vault)],
    [texts.owed, money(info.owed)],
  ];
  const addresses = [
    [texts.portal, info.portal],
    [texts.stablecoin, info.contracts?.stablecoin],
    ...Object.entries(info.contracts?.feeds ?? {}).map(([name, address]) => [`${texts.feed} ${name}`, address]),
  ];
  return (
    <Panel title={texts.bridge}>
      <div className={css.body}>
        <p>
          <strong className={info.health === 'running' ? 'up' : 'down'}>{texts.health[info.health]}</strong>{' '}
          {info.halted} <span className="muted">{texts.unaudited}</span>
        </p>
        <dl className={css.facts}>
          {facts.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        {addresses.map(([name, address]) => (
          <p key={name}>
            <span className="muted">{name}</span> <code>{address}</code>
          </p>
        ))}
        <p>{texts.deposit}</p>
        {pending.length > 0 && <p>{`${texts.pending}: ${pending.map((each) => money(each.amount)).join('; ')}`}</p>}
      </div>
    </Panel>
  );
}

function Withdrawal({ info }: { info: Info }) {
  const texts = useTranslated(TEXTS);
  const { call, error } = useCall();
  const all =
    usePolled<{ destination: string; usable_s: number }[]>('private/bridge.get_destinations', {}, POLL_MS).data ?? [];
  const [added, setAdded] = useState('');
  // One id for each typed amount, so that a double click pays once.
  const [draft, setDraft] = useState({ amount: '', id: '' });
  const withdraw = (address: string) => {
    const amount = Number(draft.amount);
    call<{ agent_id: number; currency: string; allowance: number }[]>('private/calx.get_holds', {}, (holds) => {
      const { agent_id, currency } = info;
      const send = () =>
        call('private/bridge.withdraw', { request_id: draft.id, address, amount }, () =>
          setDraft({ amount: '', id: '' }),
        );
      const allowed = holds.some(
        (hold) => hold.agent_id === agent_id && hold.currency === currency && hold.allowance >= amount,
      );
      if (allowed) send();
      else call('private/calx.set_allowance', { agent_id, currency, amount }, send);
    });
  };
  return (
    <Panel title={texts.withdraw}>
      <div className={css.body}>
        <Labelled label={`${texts.amount} (${info.currency})`}>
          <input
            inputMode="decimal"
            value={draft.amount}
            onChange={(event) =>
              setDraft({ amount: event.target.value, id: crypto.getRandomValues(new Uint32Array(4)).join('-') })
            }
          />
        </Labelled>
        {all
          .filter((each) => each.destination.startsWith('0x'))
          .map(({ destination, usable_s }) => (
            <div key={destination} className={css.row}>
              <Button primary disabled={!(Number(draft.amount) > 0)} onClick={() => withdraw(destination)}>
                {texts.withdraw}
              </Button>
              <p>
                <code>{destination}</code> <span className="muted">{`${texts.usable} ${timeOf(usable_s * 1000)}`}</span>
              </p>
              <Button onClick={() => call('private/bridge.remove_destination', { destination })}>{texts.remove}</Button>
            </div>
          ))}
        <div className={css.row}>
          <Labelled label={texts.newAddress} wide>
            <input value={added} onChange={(event) => setAdded(event.target.value.trim())} />
          </Labelled>
          <Button
            disabled={!added.startsWith('0x')}
            onClick={() => call('private/bridge.add_destination', { destination: added }, () => setAdded(''))}
          >
            {texts.add}
          </Button>
        </div>
        <p className="muted">{`${texts.limit} ${money(info.account_daily_limit)}`}</p>
        <Failure text={error} />
      </div>
    </Panel>
  );
}

function Transfers() {
  const texts = useTranslated(TEXTS);
  const { data = [] } = usePolled<Transfer[]>('private/bridge.get_transfers', {}, POLL_MS);
  const columns: Column<Transfer>[] = [
    { key: 'id', head: texts.id, cell: (t) => t.transfer_id, start: true },
    { key: 'time', head: texts.time, cell: (t) => timeOf(t.created_s * 1000), start: true, spare: true },
    { key: 'kind', head: texts.kind, cell: (t) => `${texts.kinds[t.kind]} ${t.asset_id ?? ''}`, start: true },
    { key: 'amount', head: texts.amount, cell: (t) => money(t.amount) },
    { key: 'state', head: texts.state, cell: (t) => texts.states[t.state], start: true },
    { key: 'address', head: texts.address, cell: (t) => <code>{t.address}</code>, start: true, spare: true },
    {
      key: 'note',
      head: texts.note,
      cell: (t) => t.note ?? (t.large && t.state === 'sending' && texts.large),
      start: true,
    },
  ];
  return (
    <Panel title={texts.transfers}>
      <Table label={texts.transfers} columns={columns} rows={data} rowKey={(t) => String(t.transfer_id)} />
    </Panel>
  );
}

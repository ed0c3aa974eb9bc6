import {
  Ask,
  Badge,
  Body,
  Columns,
  Facts,
  Loaded,
  Meter,
  Money,
  Page,
  Panel,
  ServerText,
  Stack,
  Stats,
  Time,
  usePolled,
} from '../../kit';
import { EntriesButton } from '../journal/EntriesButton';
import css from './compute.module.css';
import { ConnectPanel } from './ConnectPanel';
import { inRegion } from './inRegion';
import { Jobs } from './Jobs';
import { StateBadge } from './LeaseTable';
import type { Info, Lease, Quote } from './types';
import { SellIdle } from './Reselling';
import { Share } from './Share';
import { TerminalPanel } from './TerminalPanel';
import { Usage } from './Usage';
import { useGrid } from './useGrid';
import { useWholePrice } from './useWholePrice';

const HOUR_S = 3_600;

const isLive = ({ state }: Lease) => state === 'running' || state === 'reserved';
/** An instance's disk is a lease too, which changes only with its instance. */
const hasMachines = (lease: Lease) => isLive(lease) && lease.model !== 'disk';

/** One lease: its cost, jobs, GPU use and history, and how to connect. */
export function LeasePage({ leaseId, info: { currency, now_s } }: { leaseId: number; info: Info }) {
  const { t, l, format, price, whole, provider, machines, mayRent } = useGrid();
  const answer = usePolled<Lease>('private/grid.get_lease', { lease_id: leaseId });
  const back = { href: '#machines', text: t.yourMachines };
  const lease = answer.value;
  const charges = usePolled<{ usage: number; leaving_fee: number; tax: number }>(
    'private/grid.get_lease_charges',
    lease?.billed ? { lease_id: leaseId } : null,
  ).value;
  if (!lease) {
    return (
      <Page title={`${t.lease} ${leaseId}`} back={back}>
        <Loaded answer={answer}>{() => null}</Loaded>
      </Page>
    );
  }
  const { start_s, end_s } = lease;
  const leftS = isLive(lease) ? Math.max(0, end_s - Math.max(now_s, start_s)) : 0;
  // Time is billed only after the dispute window, which lasts hours.
  const isUnbilled = lease.state === 'running' || lease.state === 'ended';
  const usedH = Math.max(0, Math.min(now_s, end_s) - start_s) / HOUR_S;
  const fee = charges?.leaving_fee ?? 0;
  const billed = charges?.usage ?? lease.billed;
  const cost = isUnbilled ? Math.max(billed, usedH * lease.gpus * lease.price) : billed;
  const costNote = isUnbilled ? l.estimated(format.money(billed)) : l.costNote;
  const title = (
    <>
      {t.lease} {leaseId}: {machines(lease)} <StateBadge state={lease.state} />
      {lease.disputed && <Badge tone="warn">{l.disputed}</Badge>}
    </>
  );
  const actions = mayRent && <Actions lease={lease} nowS={now_s} currency={currency} />;
  return (
    <Page title={title} lead={inRegion(provider(lease), lease.region)} back={back} actions={actions}>
      <Stats
        items={[
          { label: l.costSoFar, value: <Money value={cost} currency={currency} />, note: costNote },
          ...(fee > 0
            ? [{ label: l.releaseFee, value: <Money value={fee} currency={currency} />, note: l.feeNote }]
            : []),
          {
            label: t.held,
            value: <Money value={lease.held} currency={currency} />,
            note: lease.release_fee > 0 ? l.leavingNow(`${format.money(lease.release_fee)} ${currency}`) : t.heldNote,
          },
          { label: t.eachHour, value: price(lease.price), note: t.tiers[lease.tier] },
          {
            label: l.timeLeft,
            value: leftS > 0 ? format.length(leftS * 1000) : '–',
            note: <Meter share={1 - leftS / (end_s - start_s || 1)} />,
          },
        ]}
      />
      <Columns aside="end">
        <Stack>
          <Jobs leaseId={leaseId} mayRun={mayRent && hasMachines(lease)} />
          <TerminalPanel leaseId={hasMachines(lease) && lease.state === 'running' ? leaseId : undefined} />
          {lease.model !== 'CPU' && <Usage leaseId={leaseId} />}
        </Stack>
        <Stack>
          {hasMachines(lease) && <Connect leaseId={leaseId} />}
          <Panel title={l.details} actions={<EntriesButton service="grid" kind="lease" number={leaseId} />}>
            <Facts
              items={[
                [l.start, <Time key="start" s={start_s} />],
                [t.end, <Time key="end" s={end_s} />],
                [t.nodes, lease.nodes.map(({ node, units }) => `${node} (${units})`).join(', ')],
                [l.tax, !!charges?.tax && <Money key="tax" value={charges.tax} currency={currency} />],
                [l.energy, lease.energy_wh !== undefined && `${whole(lease.energy_wh)} Wh`],
                ['CO₂', lease.carbon_g !== undefined && `${whole(lease.carbon_g)} g`],
              ]}
            />
          </Panel>
          <History lease={lease} />
        </Stack>
      </Columns>
    </Page>
  );
}

function Actions({ lease, nowS, currency }: { lease: Lease; nowS: number; currency: string }) {
  const { t, l, money, call, allow } = useGrid();
  const describe = useWholePrice();
  const id = { lease_id: lease.lease_id };
  const extend = async ({ hours }: { hours: string }) => {
    const request = { ...id, end_s: lease.end_s + Math.round(Number(hours) * HOUR_S) };
    const quote = await call<Quote>('get_extension_quote', request);
    const proceed = () => allow(quote.total).then(() => call('extend', { ...request, max_price: quote.price }));
    const commission = quote.commission_percent ? ` ${t.commissionNote(quote.commission_percent)}` : '';
    const leaving = ` ${describe(quote.whole_price)}`;
    return { review: l.extensionCosts(`${money(quote.total)} ${currency}`) + leaving + commission, proceed };
  };
  const moment = (name: 'from' | 'to', seconds: number) => ({
    name,
    label: l[name],
    type: 'datetime-local',
    step: 1,
    defaultValue: new Date(seconds * 1000).toISOString().slice(0, 19),
  });
  const seconds = (typed: string) => Date.parse(`${typed}Z`) / 1000;
  return (
    <>
      {(lease.state === 'running' || lease.state === 'ended') &&
        Math.min(nowS, lease.end_s) > lease.start_s &&
        !lease.disputed && (
          <Ask
            label={l.dispute}
            description={l.aboutDispute}
            fields={[
              // Older time may be paid, and can then no longer be disputed here.
              moment('from', Math.max(lease.start_s, Math.min(nowS, lease.end_s) - HOUR_S)),
              moment('to', Math.min(nowS, lease.end_s)),
              { name: 'reason', label: l.reason, wide: true },
            ]}
            onSubmit={({ from, to, reason }) =>
              call('dispute', { ...id, from_s: seconds(from), to_s: seconds(to), reason })
            }
          />
        )}
      {lease.state === 'ended' && !lease.disputed && (
        <Ask label={l.acceptUsage} description={l.askAcceptUsage} onSubmit={() => call('accept_usage', id)} />
      )}
      {hasMachines(lease) && (
        <>
          <Share kind="lease" id={lease.lease_id} />
          {lease.tier === 'standard' && <SellIdle leaseId={lease.lease_id} />}
          <Ask label={l.replace} description={l.askReplace} onSubmit={() => call('replace', id)} />
          <Ask
            label={l.release}
            description={l.askRelease(`${money(lease.release_fee)} ${currency}`)}
            onSubmit={() => call('release', id)}
          />
          <Ask
            primary
            label={l.extend}
            fields={[{ name: 'hours', label: l.moreHours, number: 'decimal', defaultValue: 1 }]}
            onSubmit={extend}
          />
        </>
      )}
    </>
  );
}

function Connect({ leaseId }: { leaseId: number }) {
  const { l } = useGrid();
  const ways = [
    [l.shell, `calx lease ssh ${leaseId}`],
    [l.port, `calx lease forward ${leaseId} 8888`],
    [l.jobFile, `calx job run job.yaml --lease ${leaseId}`],
  ] as const;
  return <ConnectPanel ways={ways} />;
}

function History({ lease }: { lease: Lease }) {
  const { l, format } = useGrid();
  return (
    lease.notes.length > 0 && (
      <Panel title={l.history}>
        <Body>
          <ul className={css.events}>
            {lease.notes.map(({ time_s, text }, index) => (
              <li key={index}>
                <span className="muted">
                  {format.shortDay(time_s * 1000)} {format.minute(time_s * 1000)}
                </span>
                <p>
                  <ServerText text={text} />
                </p>
              </li>
            ))}
          </ul>
        </Body>
      </Panel>
    )
  );
}

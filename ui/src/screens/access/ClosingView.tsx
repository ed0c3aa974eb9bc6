import { Ask, Body, LinkButton, List, Loaded, Note, requestId, ServerText, usePolled } from '../../kit';
import { BillingDetails, useBillingDetails, type Details } from '../../sections/billing/BillingDetails';
import { keepSignIn } from '../../services/account/signInLinks';
import { useExchange, useSettings } from '../../services/context';
import { save } from '../shared/save';
import { useCredentialTexts } from './credentialTexts';
import { useProof, type OwnCredentials } from './useProof';

/** Each answer asks every service. */
const PAUSE_MS = 10_000;

/** The compute market's words for what most accounts have left. */
const LEASE = /^lease (\d+)$/;
const CARD_CREDIT = /^card credit of ([\d.]+)/;

/** What one call ends, by a service's words for it without its number or name. */
const ENDINGS: Partial<Record<string, (id: number, name: string) => [method: string, params: object]>> = {
  cluster: (cluster_id) => ['grid.remove', { cluster_id }],
  job: (job_id) => ['grid.cancel_job', { job_id }],
  'lease order': (order_id) => ['grid.cancel_order', { order_id }],
  'basis quote': (quote_id) => ['grid.cancel_basis', { quote_id }],
  'served model': (_, name) => ['grid.delete_service', { name }],
  'a bond': () => ['grid.set_bond', { amount: 0 }],
  title: (title_id) => ['finance.retire_title', { title_id }],
  bid: (id) => ['finance.cancel_bid', { request_id: requestId(), id }],
  'currency quote': (id) => ['finance.cancel_currency_quote', { request_id: requestId(), id }],
};

/** Where the rest is ended, by its kind and its words. */
const PLACES: [RegExp, string][] = [
  [/^cash -|refunds to pay/, '#billing/pay'],
  [/^(cash|withdrawal) /, '#billing/withdraw'],
  [/^position /, '#trade'],
  [/^guarantee /, '#notices'],
  [/ card /, '#card'],
  [/ instance /, '#machines'],
  [/ contract /, '#machines/months'],
  [/ (units of|redemption|order for|unit loan) /, '#finance/funds'],
  [/ loan /, '#finance/loans'],
  [/ (receivable|policy|swap|pool) /, '#finance'],
];

interface Paper {
  number: string;
  html: string;
  ubl?: string;
}

/** Returns what saves the last invoices. It must run before the closing, which ends the session. */
function useLastInvoices(issuers: string[]): () => Promise<void> {
  const { api } = useExchange();
  const { language } = useSettings();
  return async () => {
    for (const service of issuers) {
      for (const { number, html, ubl } of await api.call<Paper[]>(`private/${service}.issue_open_papers`, {
        language,
      })) {
        save(`${number}.html`, html, 'text/html');
        if (ubl) save(`${number}.xml`, ubl, 'application/xml');
      }
    }
  };
}

interface Obligation {
  kind: keyof ReturnType<typeof useCredentialTexts>['kinds'];
  detail: string;
}

const plain = (detail: string) => detail.replace(/^[\d.]+/, (amount) => String(Number(amount)));

/** A service names the cash that it holds, and so does the exchange. */
const isNoRepeat = ({ detail }: Obligation, _: number, all: Obligation[]) =>
  !all.some((other) => other.kind === 'held_cash' && plain(detail) === plain(`${other.detail} held`));

/** Pays all ended leases at once, since each job of the last hours has left one. */
function EndedLeases({ obligations }: { obligations: Obligation[] }) {
  const texts = useCredentialTexts();
  const { api } = useExchange();
  const ids = obligations.flatMap(({ detail }) => LEASE.exec(detail)?.[1] ?? []).map(Number);
  if (ids.length === 0) return null;
  const payAll = async () => {
    // The venue rejects a lease that runs, is disputed or is another buyer's. Those stay in the list.
    const faults: unknown[] = [];
    for (const lease_id of ids)
      await api.call('private/grid.accept_usage', { lease_id }).catch((fault: unknown) => faults.push(fault));
    if (faults.length === ids.length) throw faults[0];
  };
  return (
    <Body>
      <Note>{texts.leasesWait}</Note>
      <div>
        <Ask small label={texts.payLeases} description={texts.aboutPayLeases} onSubmit={payAll} />
      </div>
    </Body>
  );
}

/** The billing details for the last invoices, what keeps the account open, and the button that closes it. */
export function ClosingView() {
  const answer = usePolled<OwnCredentials>('private/identity.get_credentials', {}, PAUSE_MS);
  const texts = useCredentialTexts();
  const { issuers, keeper, saved } = useBillingDetails();
  const addressee = (details?: Details) =>
    details
      ? texts.invoicedTo([details.name, details.address, details.country, details.tax_id].filter(Boolean).join(', '))
      : texts.noBillingDetails;
  const invoiceNote = saved.value && addressee(saved.value.details);
  return (
    <>
      {keeper && <BillingDetails service={keeper} answer={saved} mayChange />}
      <Loaded answer={answer}>{(own) => <Obligations {...{ own, issuers, invoiceNote }} />}</Loaded>
    </>
  );
}

function Obligations({ own, issuers, invoiceNote }: { own: OwnCredentials; issuers: string[]; invoiceNote?: string }) {
  const texts = useCredentialTexts();
  const { api, session } = useExchange();
  const saveLastInvoices = useLastInvoices(issuers);
  const { fields, call, note } = useProof(own);
  const { value, error } = usePolled<{ obligations: Obligation[] }>('private/identity.get_closing', {}, PAUSE_MS);
  const close = async (values: Record<string, string>) => {
    await saveLastInvoices();
    await call('close_account', values);
    keepSignIn({ isClosed: true });
    window.location.replace('#signin');
    session.signOut();
  };
  const describe = ({ detail }: Obligation) => {
    const [leaseId, credit] = [LEASE, CARD_CREDIT].map((pattern) => pattern.exec(detail)?.[1]);
    return leaseId ? texts.lease(leaseId) : credit ? texts.cardCredit(credit) : <ServerText text={detail} />;
  };
  const remedy = ({ kind, detail }: Obligation) => {
    const link = (href: string, text: string) => (
      <LinkButton small href={href}>
        {text}
      </LinkButton>
    );
    const leaseId = LEASE.exec(detail)?.[1];
    if (leaseId) return link(`#machines/leases/${leaseId}`, texts.toLease);
    const last = detail.slice(detail.lastIndexOf(' ') + 1);
    const end = ENDINGS[detail] ?? ENDINGS[detail.slice(0, -last.length - 1)];
    const ending = kind === 'service' && end?.(Number(last), last);
    if (ending)
      return (
        <Ask
          small
          label={texts.endIt}
          description={<ServerText text={detail} />}
          onSubmit={() => api.call(`private/${ending[0]}`, ending[1])}
        />
      );
    const place = PLACES.find(([pattern]) => pattern.test(`${kind} ${detail}`))?.[1];
    return place && link(place, kind === 'cash' && !detail.startsWith('-') ? texts.toWithdrawals : texts.toLease);
  };
  return (
    <List<Obligation>
      title={texts.obligations}
      answer={{ value: value?.obligations.filter(isNoRepeat), error }}
      rowKey={(row) => row.kind + row.detail}
      empty={texts.nothingLeft}
      actions={
        <Ask
          small
          label={texts.close}
          description={`${texts.closeLead} ${note ?? ''}`}
          disabled={value?.obligations.length !== 0}
          top={invoiceNote && <b>{invoiceNote}</b>}
          fields={fields}
          onSubmit={close}
        />
      }
      rowActions={remedy}
      columns={[
        { key: 'kind', head: texts.what, start: true, cell: (row) => texts.kinds[row.kind] ?? row.kind },
        { key: 'detail', head: texts.detail, start: true, cell: describe },
      ]}
    >
      <EndedLeases obligations={value?.obligations ?? []} />
    </List>
  );
}

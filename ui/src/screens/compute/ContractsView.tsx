import { Ask, Badge, Button, Dialog, List, ServerText, Time, usePolled } from '../../kit';
import { EntriesButton } from '../journal/EntriesButton';
import css from './contracts.module.css';
import { useContractTexts } from './contractTexts';
import type { Contract } from './contractTypes';
import { ResellMonths } from './Reselling';
import { Confirmation, Tenders } from './Tenders';
import { useGrid } from './useGrid';

const SIDES = ['buyer', 'provider'] as const;

/** Tenders, and the account's firm contracts. */
export default function ContractsView() {
  const c = useContractTexts();
  const { value, error } = usePolled<{ contracts: Contract[] }>('private/grid.get_contracts');
  return (
    <>
      <Tenders />
      <List
        title={c.contracts}
        answer={{ value: value?.contracts, error }}
        rowKey={(contract) => contract.contract_id}
        empty={c.noContracts}
        columns={[
          {
            key: 'what',
            head: c.contract,
            start: true,
            cell: (contract) => (
              <div className={css.summary}>
                <Summary contract={contract} />
              </div>
            ),
          },
        ]}
        rowActions={(contract) => <Actions contract={contract} />}
      />
    </>
  );
}

function Deadline({ label, dueS }: { label: string; dueS?: number }) {
  if (dueS === undefined) return null;
  return (
    <div>
      <b>
        {label} <Time s={dueS} />
      </b>
    </div>
  );
}

function Summary({ contract }: { contract: Contract }) {
  const c = useContractTexts();
  const { machines, provider, price, money } = useGrid();
  const { state, months, replacement } = contract;
  return (
    <>
      <Badge tone={state === 'active' ? 'good' : undefined}>{c.states[state] ?? state}</Badge>{' '}
      <b>{`${contract.contract_id} · ${machines(contract)} · ${provider(contract)}`}</b>
      <div>
        {`${c.pricings[contract.pricing]} ${price(contract.price)} · ${c.term(months.length)} `}
        <Time s={months[0]?.start_s} />
      </div>
      {contract.reason && (
        <div>
          <ServerText text={contract.reason} />
        </div>
      )}
      {SIDES.map((side) => {
        const { held, guaranteed, titles, required, call_due_s: dueS } = contract[`${side}_security`];
        return (
          <div key={side}>
            {`${c.security[side]}: ${c.heldOf(money(held + guaranteed + titles), money(required))}`}
            <Deadline label={c.callDue} dueS={dueS} />
          </div>
        );
      })}
      <Deadline label={c.paymentDue} dueS={contract.payment_due_s} />
      <Deadline label={c.cureDue} dueS={contract.cure_due_s} />
      {contract.damages > 0 && <div>{`${c.damages}: ${money(contract.damages)}`}</div>}
      {replacement?.tender_id === undefined && <Deadline label={c.testBy} dueS={replacement?.request_by_s} />}
      {replacement?.correction !== undefined && <div>{`${c.correction}: ${money(replacement.correction)}`}</div>}
    </>
  );
}

function Adjustments({ contract: { adjustments } }: { contract: Contract }) {
  const c = useContractTexts();
  const { price, money } = useGrid();
  if (!adjustments) return null;
  return (
    <>
      <h3>{c.adjustments}</h3>
      {adjustments.map((each) => (
        <div key={each.start_s}>
          <Time s={each.start_s} dateOnly /> · {price(each.price)} · {money(each.amount)} ·{' '}
          {each.paid ? c.paid : c.expected}
        </div>
      ))}
    </>
  );
}

function Actions({ contract }: { contract: Contract }) {
  const c = useContractTexts();
  const { call, allow, money, mayTrade } = useGrid();
  const { contract_id, side } = contract;
  const isBuyer = side === 'buyer';
  const owes = contract[`${side}_security`].call_due_s ?? (isBuyer ? contract.payment_due_s : undefined);
  const isOwed = contract[isBuyer ? 'provider_security' : 'buyer_security'].call_due_s;
  return (
    <>
      <Dialog title={c.confirmation} trigger={<Button small>{c.confirmation}</Button>}>
        {() => (
          <>
            <Confirmation english={contract.confirmation} of={{ contract_id }} />
            <h3>{c.instalments}</h3>
            {contract.months.map(({ start_s, due_s, rent, lease_id }) => (
              <div key={start_s}>
                <Time s={start_s} dateOnly /> · {money(rent)} ·{' '}
                {lease_id === undefined ? (
                  <>
                    {c.due} <Time s={due_s} />
                  </>
                ) : (
                  <a href={`#machines/leases/${lease_id}`}>{`${c.lease} ${lease_id}`}</a>
                )}
              </div>
            ))}
            <Adjustments contract={contract} />
          </>
        )}
      </Dialog>
      <EntriesButton service="grid" kind="contract" number={contract_id} />
      {mayTrade && contract.replacement && contract.replacement.tender_id === undefined && (
        <Ask
          small
          label={c.testDamages}
          description={c.aboutTest}
          onSubmit={() => call('test_damages', { contract_id })}
        />
      )}
      {mayTrade &&
        isBuyer &&
        contract.state === 'active' &&
        contract.months.some((month) => month.lease_id === undefined && month.rent > 0) && (
          <ResellMonths contractId={contract_id} />
        )}
      {mayTrade && owes !== undefined && (
        <Ask small primary label={c.pay} onSubmit={() => allow(0).then(() => call('pay_contract', { contract_id }))} />
      )}
      {/* An active contract has a reason only while it runs on after the provider's default. */}
      {mayTrade &&
        (isOwed !== undefined || (contract.side === 'buyer' && contract.state === 'active' && contract.reason)) && (
          <Ask
            small
            label={c.terminate}
            description={c.aboutTerminate}
            onSubmit={() => call('terminate_contract', { contract_id })}
          />
        )}
    </>
  );
}

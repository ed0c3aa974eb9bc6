import { useState } from 'react';
import {
  Ask,
  Badge,
  Body,
  Button,
  Dialog,
  Facts,
  Form,
  LinkButton,
  Note,
  Panel,
  Row,
  Time,
  usePolled,
  type Tone,
} from '../../kit';
import { inRegion } from './inRegion';
import { InstanceTerms } from './InstanceTerms';
import { Share } from './Share';
import { SLOW_MS, useGrid } from './useGrid';
import { hasDisk, useInstances, type Endpoint, type Instance, type InstanceQuote } from './useInstances';

const TONES: Partial<Record<Instance['state'], Tone>> = {
  waiting: 'warn',
  starting: 'info',
  running: 'good',
  failed: 'bad',
  expired: 'bad',
};

interface Props {
  instance: Instance;
  currency: string;
}

/** The URLs of a running instance. */
export function useEndpoints({ name, state, ports, files_only, startup }: Instance) {
  const { mayRent } = useGrid();
  const isServing = mayRent && state === 'running' && !startup && ports.length > 0 && !files_only;
  const { value } = usePolled<Endpoint[]>('private/grid.get_endpoints', isServing ? { name } : null, SLOW_MS);
  return value?.filter(({ kind }) => kind === 'instance') ?? [];
}

/** An instance with its cost and what can be done with it. On its own page it has no link to that. */
export function InstanceCard({ instance, currency, isOwnPage }: Props & { isOwnPage?: boolean }) {
  const { t, i, amount, provider, mayRent } = useInstances(currency);
  const endpoints = useEndpoints(instance);
  const { name, gpus, model, message } = instance;
  const state = instance.startup ? 'starting' : instance.state;
  const machines = instance.files_only ? i.filesOnlyState : i.machinesCost(amount(instance.price * gpus));
  return (
    <Panel title={name} actions={<Badge tone={TONES[state]}>{i.states[state]}</Badge>}>
      <Facts
        items={[
          [i.image, instance.image],
          [t.provider, inRegion(provider(instance), instance.region)],
          [`${gpus} × ${model}`, hasDisk(instance) && machines],
          [i.budget, instance.lease_id !== undefined && !instance.files_only && amount(instance.budget)],
          [i.disk, hasDisk(instance) && i.diskCost(instance.disk_gb, amount(instance.disk_per_day))],
          [i.keptUntil, (state === 'stopped' || state === 'waiting') && <Time key="kept" s={instance.kept_until_s} />],
          [i.cost, amount(instance.cost)],
        ]}
      />
      <Body>
        {message && <p lang="en">{message}</p>}
        <Row>
          {endpoints.map(({ port, link, url }) => (
            <LinkButton key={port} primary href={link ?? url} target="_blank" rel="noreferrer">
              {endpoints.length > 1 ? `${i.open} ${port}` : i.open}
            </LinkButton>
          ))}
          {mayRent && <Actions instance={instance} currency={currency} />}
          {!isOwnPage && (
            <LinkButton href={`#compute/instances/${name}`}>
              {state === 'running' ? i.withTerminal : i.details}
            </LinkButton>
          )}
        </Row>
      </Body>
      {endpoints.length > 0 && !isOwnPage && <Note>{i.openNote}</Note>}
    </Panel>
  );
}

function Actions({ instance, currency }: Props) {
  const { i, l, amount, call, allow } = useInstances(currency);
  const { name, state, lease_id } = instance;
  const lease = usePolled<{ release_fee: number }>('private/grid.get_lease', lease_id ? { lease_id } : null).value;
  const fee = lease_id && lease?.release_fee ? l.addedHoursFee(amount(lease.release_fee)) : '';
  const keep = ({ days }: { days: string }) => {
    const total = Math.ceil(instance.disk_per_day * Number(days) * 100) / 100;
    const proceed = () => allow(total).then(() => call('stop_instance', { name, keep_days: Number(days) }));
    return Promise.resolve({ review: i.keepCosts(amount(total)), proceed });
  };
  const remove = async () => {
    await call('delete_instance', { name });
    window.location.assign('#compute/instances');
  };
  return (
    <>
      {state === 'stopped' && (
        <>
          <Dialog trigger={<Button primary>{i.start}</Button>} title={i.startNamed(name)}>
            {(close) => <Restart name={name} currency={currency} close={close} />}
          </Dialog>
          <Ask
            label={i.keep}
            fields={[{ name: 'days', label: i.days, number: 'whole', defaultValue: 30 }]}
            onSubmit={keep}
          />
        </>
      )}
      {hasDisk(instance) && state !== 'stopped' && (
        <Ask
          label={i.stop}
          description={i.askStop(instance.keep_days) + fee}
          onSubmit={() => call('stop_instance', { name })}
        />
      )}
      {lease_id !== undefined && !instance.files_only && (
        <Ask
          label={i.setBudget}
          fields={[{ name: 'budget', label: i.budget, number: 'decimal', defaultValue: instance.budget }]}
          onSubmit={({ budget }) => call('set_renewal', { lease_id, budget: Number(budget) }).then(() => allow(0))}
        />
      )}
      {lease_id !== undefined && !instance.files_only && (
        <Ask
          label={i.acceptPrice}
          description={i.askPrice}
          fields={[{ name: 'price', label: i.maxPrice, number: 'decimal' }]}
          onSubmit={({ price }) => call('accept_price', { lease_id, max_price: Number(price) })}
        />
      )}
      <Share kind="instance" id={name} />
      <Ask label={i.delete} description={i.askDelete(name) + fee} onSubmit={remove} />
    </>
  );
}

function Restart({ name, currency, close }: { name: string; currency: string; close: () => void }) {
  const { t, i, start } = useInstances(currency);
  const [isFilesOnly, setFilesOnly] = useState(false);
  const spec = { name, files_only: isFilesOnly };
  const { value: quote, error } = usePolled<InstanceQuote>('private/grid.get_instance_quote', spec);
  const onChange = () => setFilesOnly(!isFilesOnly);
  return (
    <Form
      fields={[
        { name: 'files', label: i.filesOnly, type: 'checkbox', required: false, checked: isFilesOnly, onChange },
      ]}
      submit={quote?.obstacle ? i.wait : i.start}
      disabled={!quote}
      onSubmit={async () => quote && start(spec, quote)}
      onDone={close}
      onCancel={close}
    >
      {quote?.obstacle && (
        <output>
          {i.taken} <span lang="en">{quote.obstacle}</span>
        </output>
      )}
      {quote ? <InstanceTerms quote={quote} currency={currency} /> : <output>{error ?? t.quoting}</output>}
    </Form>
  );
}

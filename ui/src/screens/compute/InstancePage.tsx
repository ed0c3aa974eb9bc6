import { Body, Columns, Loaded, Page, Panel, usePolled } from '../../kit';
import { ConnectPanel } from './ConnectPanel';
import { InstanceCard, useEndpoints } from './InstanceCard';
import { InstanceDisk } from './InstanceDisk';
import { JobOutput } from './Jobs';
import { TerminalPanel } from './TerminalPanel';
import { UrlAccess } from './UrlAccess';
import { Usage } from './Usage';
import { useGrid } from './useGrid';
import { hasDisk, type Instance } from './useInstances';

/** One instance, with its output and how to connect. */
export function InstancePage({ name, currency }: { name: string; currency: string }) {
  const { t, i, l } = useGrid();
  const answer = usePolled<Instance>('private/grid.get_instance', { name });
  return (
    <Page
      title={name}
      lead={answer.value?.simulated ? i.aboutSimulated : undefined}
      back={{ href: '#machines', text: t.yourMachines }}
    >
      {/* A failed query must not end the shell. */}
      <TerminalPanel leaseId={answer.value?.state === 'running' ? answer.value.lease_id : undefined} />
      <Loaded answer={answer}>
        {(instance) => (
          <>
            <Columns>
              <InstanceCard instance={instance} currency={currency} />
              {hasDisk(instance) && <Connect instance={instance} />}
            </Columns>
            <UrlAccess instance={name} />
            {hasDisk(instance) && <InstanceDisk instance={instance} currency={currency} />}
            {instance.job_id !== undefined && (
              <Panel title={l.output}>
                <Body>
                  <JobOutput key={instance.job_id} jobId={instance.job_id} />
                </Body>
              </Panel>
            )}
            {instance.job_id !== undefined && <Usage key={instance.job_id} jobId={instance.job_id} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Connect({ instance }: { instance: Instance }) {
  const { i } = useGrid();
  const endpoints = useEndpoints(instance);
  const ways: [string, string][] = [
    [i.shell, `calx instance ssh ${instance.name}`],
    [i.copy, `calx instance cp data.csv ${instance.name}:`],
    [i.editor, `calx instance configure-ssh ${instance.name} --write`],
    ...endpoints.map(({ port, url }): [string, string] => [i.url(port), url]),
    ...endpoints.slice(0, 1).map(({ token }): [string, string] => [i.token, token]),
  ];
  return <ConnectPanel ways={ways} />;
}

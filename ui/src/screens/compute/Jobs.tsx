import { useEffect, useState } from 'react';
import { Ask, Body, Button, Form, List, Panel, requestId, ServerText, usePolled } from '../../kit';
import { useExchange } from '../../services/context';
import css from './compute.module.css';
import { StateBadge } from './LeaseTable';
import { Share } from './Share';
import type { Job } from './types';
import { Usage } from './Usage';
import { useGrid } from './useGrid';

const JOBS_SEARCHED = 200;
const LOG_POLL_MS = 1_000;
const MAX_LOG_CHARS = 100_000;

/** A lease's jobs, and the output and usage of the chosen one or else the latest. */
export function Jobs({ leaseId, mayRun }: { leaseId: number; mayRun: boolean }) {
  const { t, l, call } = useGrid();
  const { value, error } = usePolled<{ jobs: Job[] }>('private/grid.get_jobs', { count: JOBS_SEARCHED });
  const jobs = value?.jobs.filter((job) => job.lease_id === leaseId);
  const [chosen, setChosen] = useState<number>();
  const shown = jobs?.find((job) => job.job_id === chosen) ?? jobs?.[0];
  const actions = ({ job_id, state }: Job) => (
    <>
      {mayRun && (state === 'queued' || state === 'running') && (
        <Ask small label={l.stop} description={l.askStop} onSubmit={() => call('cancel_job', { job_id })} />
      )}
      <Button small disabled={job_id === shown?.job_id} onClick={() => setChosen(job_id)}>
        {l.output}
      </Button>
    </>
  );
  return (
    <>
      <List<Job>
        title={l.jobs}
        answer={{ value: jobs, error }}
        rowKey={(job) => job.job_id}
        empty={mayRun ? l.noJobs : l.noJobsEver}
        rowActions={actions}
        columns={[
          { key: 'job', head: l.job, start: true, cell: (job) => `${job.name} (${job.job_id})` },
          { key: 'state', head: t.state, start: true, cell: ({ state }) => <StateBadge state={state} /> },
          { key: 'exit', head: l.exitCode, spare: true, cell: (job) => job.exit_code },
          { key: 'message', head: t.remarks, start: true, cell: (job) => <ServerText text={job.message} /> },
        ]}
      >
        {mayRun && (
          <Form
            fields={[{ name: 'command', label: l.command, placeholder: 'nvidia-smi' }]}
            submit={l.run}
            onSubmit={({ command }) => call('submit_job', { lease_id: leaseId, command, request_id: requestId() })}
            onDone={() => setChosen(undefined)}
          />
        )}
      </List>
      {shown && (
        <Panel
          title={l.outputOf(shown.job_id)}
          actions={
            <>
              <Share kind="job" id={shown.job_id} />
              <StateBadge state={shown.state} />
            </>
          }
        >
          <Body>
            <JobOutput key={shown.job_id} jobId={shown.job_id} />
          </Body>
        </Panel>
      )}
      {shown && <Usage key={shown.job_id} jobId={shown.job_id} />}
    </>
  );
}

/** The end of a job's output, as it arrives. */
export function JobOutput({ jobId }: { jobId: number }) {
  const { l } = useGrid();
  const { api } = useExchange();
  const [text, setText] = useState('');
  useEffect(() => {
    const decoder = new TextDecoder();
    let timer: ReturnType<typeof setTimeout>;
    let current = true;
    const read = async (offset: number) => {
      const logs = await api
        .call<{ job: Job; data: string; offset: number }>('private/grid.get_logs', { job_id: jobId, offset })
        .catch(() => null);
      if (!current) return;
      const more = decoder.decode(
        Uint8Array.from(atob(logs?.data ?? ''), (char) => char.charCodeAt(0)),
        { stream: true },
      );
      setText((before) => ((offset === 0 ? '' : before) + more).slice(-MAX_LOG_CHARS));
      if (!logs || logs.data || logs.job.state === 'queued' || logs.job.state === 'running') {
        timer = setTimeout(() => void read(logs?.offset ?? offset), logs?.data ? 0 : LOG_POLL_MS);
      }
    };
    void read(0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [api, jobId]);
  // A reversed column stays at its end while it grows, unless the user has scrolled up.
  return (
    <div className={css.output} tabIndex={0} role="log" aria-label={l.output}>
      <pre>{text || l.noOutput}</pre>
    </div>
  );
}

import { useEffect, useState, type FormEvent } from 'react';
import { useExchange } from '../../services/context';
import button from '../shared/button.module.css';
import css from './compute.module.css';
import type { Job, Lease, Quote } from './types';
import { requestId, useAction, usePolled, useWords } from './useGrid';

const HOUR_S = 3_600;
const LOG_POLL_MS = 1_000;
const MAX_LOG_CHARS = 100_000;

/** One lease: its history, what can be done with it, and its latest job. */
export function LeaseDetail({ lease }: { lease: Lease }) {
  const { t, money, whole, time } = useWords();
  const { api, run, allow, busy, error } = useAction();
  const [command, setCommand] = useState('');
  const id = { lease_id: lease.lease_id };
  const jobs = usePolled<{ jobs: Job[] }>('private/grid.get_jobs').value?.jobs;
  const job = jobs?.find((each) => each.lease_id === lease.lease_id);

  const extend = async () => {
    const request = { ...id, end_s: lease.end_s + HOUR_S };
    const quote = await api.call<Quote>('private/grid.get_extension_quote', request);
    if (!window.confirm(t.askExtend(money(quote.total)))) return;
    await allow(quote.total);
    await api.call('private/grid.extend', { ...request, max_price: quote.price });
  };
  const ifConfirmed = (question: string, method: string) => async () =>
    window.confirm(question) && api.call(method, id);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    run(() => api.call('private/grid.submit_job', { ...id, command, request_id: requestId() }));
  };
  const action = (text: string, act: () => Promise<unknown>) => (
    <button type="button" className={button.plain} disabled={busy} onClick={() => run(act)}>
      {text}
    </button>
  );
  return (
    <div className={css.body}>
      <h3>
        {t.lease} {lease.lease_id}
      </h3>
      <p className="muted">
        {t.nodes}: {lease.nodes.map(({ node, units }) => `${node} (${units})`).join(', ')}
        {lease.energy_wh !== undefined && ` · ${t.energy(whole(lease.energy_wh), whole(lease.carbon_g))}`}
      </p>
      <ul className={css.events} lang="en">
        {lease.notes.map((note, index) => (
          <li key={index}>
            <span className="muted">{time(note.time_s)}</span>
            {note.text}
          </li>
        ))}
      </ul>
      {(lease.state === 'running' || lease.state === 'reserved') && (
        <form className={css.row} onSubmit={submit}>
          <input
            aria-label={t.command}
            placeholder={t.command}
            value={command}
            onChange={({ target }) => setCommand(target.value)}
          />
          <button type="submit" className={button.primary} disabled={busy || !command.trim()}>
            {t.run}
          </button>
          {action(t.extend, extend)}
          {action(t.replace, ifConfirmed(t.askReplace, 'private/grid.replace'))}
          {action(t.release, ifConfirmed(t.askRelease(money(lease.release_fee)), 'private/grid.release'))}
        </form>
      )}
      {error && <p role="alert">{error}</p>}
      {job && (
        <>
          <p className={css.row}>
            {t.job} {job.job_id}: {t.states[job.state]} {job.exit_code ? `(${job.exit_code})` : ''} {job.message}
            {(job.state === 'queued' || job.state === 'running') &&
              action(t.cancel, () => api.call('private/grid.cancel_job', { job_id: job.job_id }))}
          </p>
          <JobOutput key={job.job_id} jobId={job.job_id} />
        </>
      )}
    </div>
  );
}

/** The end of a job's output, as it arrives. */
function JobOutput({ jobId }: { jobId: number }) {
  const { t } = useWords();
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
  return (
    <pre className={css.output} tabIndex={0} role="group" aria-label={t.output}>
      {text}
    </pre>
  );
}

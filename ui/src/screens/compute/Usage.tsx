import { Badge, Chart, Empty, Loaded, Note, Panel, usePolled, type Series } from '../../kit';
import css from './compute.module.css';
import { useGrid } from './useGrid';

const MIB_PER_GIB = 1024;

type Readings = Partial<Record<string, number>> & { time_s: number };
interface History {
  points: Readings[];
  simulated: boolean;
  is_of_nodes?: boolean;
}

/** What a job uses of its GPUs, CPU and memory. Without a job, the readings of the lease's nodes. */
export function Usage({ leaseId, jobId }: { leaseId?: number; jobId?: number }) {
  const { t, l } = useGrid();
  const ofJob = usePolled<History>('private/grid.get_job_usage', jobId === undefined ? null : { job_id: jobId });
  const ofLease = usePolled<History>(
    'private/grid.get_lease_usage',
    jobId === undefined ? { lease_id: leaseId } : null,
  );
  const usage = jobId === undefined ? ofLease : ofJob;
  const line = (name: string, key: string, divisor = 1): Series => ({
    name,
    points: (usage.value?.points ?? []).flatMap((at) =>
      at[key] === undefined ? [] : { x: at.time_s * 1000, y: at[key] / divisor },
    ),
  });
  const [use, memory] =
    jobId === undefined ? ['utilisation_percent', 'memory_percent'] : ['gpu_percent', 'gpu_memory_percent'];
  const charts = [
    { label: l.usage, suffix: '%', top: 100, series: [line(l.utilisation, use), line(l.memory, memory)] },
    { label: l.power, suffix: ' W', series: [line(l.power, 'power_w')] },
    { label: l.cpu, suffix: '%', top: 100, series: [line(l.cpu, 'cpu_percent')] },
    { label: l.hostMemory, suffix: ' GiB', decimals: 1, series: [line(l.hostMemory, 'memory_mib', MIB_PER_GIB)] },
  ].filter(({ series }) => series.some(({ points }) => points.length > 0));
  return (
    <Panel
      title={jobId === undefined ? l.nodeUsage : l.usageOf(jobId)}
      actions={usage.value?.simulated && <Badge>{t.simulated}</Badge>}
    >
      <Loaded answer={usage}>
        {({ is_of_nodes }) =>
          charts.length > 0 ? (
            <div className={css.usage}>
              {charts.map(({ top = 0, decimals = 0, ...chart }) => (
                <div key={chart.label}>
                  <span className="muted">{chart.label}</span>
                  <Chart {...chart} x="time" decimals={decimals} include={[0, top]} height={150} />
                </div>
              ))}
              {is_of_nodes && <Note>{l.ofNodes}</Note>}
            </div>
          ) : (
            <Empty>{l.noUsage}</Empty>
          )
        }
      </Loaded>
    </Panel>
  );
}

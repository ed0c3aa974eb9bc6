import { useState } from 'react';
import { useVisitor } from '../../sections/useVisitor';
import button from '../shared/button.module.css';
import { Empty } from '../shared/Empty';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import css from './compute.module.css';
import { LeaseTable } from './LeaseTable';
import type { Cluster, Fleet, FleetNode, Lease } from './types';
import { useAction, usePolled, useWords } from './useGrid';

const NODES_SHOWN = 200;

/** A provider's clusters, earnings, nodes and sales. */
export function FleetView({ currency }: { currency: string }) {
  const { t, format, money, provider } = useWords();
  const mayProvide = useVisitor().roles.includes('provider');
  const { api, run, busy, error } = useAction();
  const { value: fleet, error: noFleet } = usePolled<Fleet>('private/grid.get_fleet');
  const sales = usePolled<{ leases: Lease[] }>('private/grid.get_sales', { count: 20 }).value?.leases;
  const [chosen, setChosen] = useState<number>();
  const [token, setToken] = useState('');
  const open = fleet?.clusters.find((cluster) => cluster.cluster_id === chosen) ?? fleet?.clusters[0];

  const small = `${button.plain} ${button.small}`;
  const name = (cluster: Cluster) => (
    <button type="button" className={small} onClick={() => setChosen(cluster.cluster_id)}>
      {provider({ provider: cluster.name, simulated: cluster.simulated })}
    </button>
  );
  const leased = ({ leased_units: used, units }: Cluster) =>
    `${used} / ${units} (${format.share(used / (units || 1))})`;
  const columns: Column<Cluster>[] = [
    { key: 'name', head: t.cluster, start: true, cell: name },
    { key: 'region', head: t.region, start: true, cell: ({ region }) => region },
    { key: 'engine', head: t.engine, start: true, cell: ({ engine }) => engine },
    { key: 'healthy', head: t.healthyNodes, cell: (cluster) => `${cluster.healthy_nodes} / ${cluster.nodes}` },
    { key: 'leased', head: t.leased, cell: leased },
    {
      key: 'price',
      head: t.price,
      cell: ({ prices }) => prices.map(({ model, price }) => `${model} ${money(price)}`).join(', '),
    },
  ];
  const createToken = async () =>
    setToken((await api.call<{ token: string }>('private/grid.create_join_token', {})).token);
  const actions = mayProvide && (
    <button type="button" className={small} disabled={busy} onClick={() => run(createToken)}>
      {t.token}
    </button>
  );
  const sums = fleet && {
    earnedThisMonth: fleet.earned_this_month,
    earned: fleet.earned,
    bond: fleet.bond,
    owed: fleet.owed,
  };
  return (
    <>
      <Panel title={t.fleet} actions={actions} className={css.wide}>
        <div className={css.body}>
          <dl className={css.sums}>
            {Object.entries(sums ?? {}).map(([key, amount]) => (
              <div key={key}>
                <dt className="muted">{t[key as keyof NonNullable<typeof sums>]}</dt>
                <dd>
                  {money(amount)} {currency}
                </dd>
              </div>
            ))}
          </dl>
          {token && (
            <p>
              {t.tokenNote} <code>{token}</code>
            </p>
          )}
          {error && <p role="alert">{error}</p>}
        </div>
        {fleet && open ? (
          <Table
            label={t.fleet}
            columns={columns}
            rows={fleet.clusters}
            rowKey={(cluster) => String(cluster.cluster_id)}
          />
        ) : (
          <Empty>{noFleet ?? (fleet ? t.noClusters : t.loading)}</Empty>
        )}
      </Panel>
      {open && <NodesPanel cluster={open} />}
      {!!sales?.length && (
        <Panel title={t.sales} className={css.wide}>
          <LeaseTable label={t.sales} leases={sales} />
        </Panel>
      )}
    </>
  );
}

/** A cluster's nodes, the least healthy first. */
function NodesPanel({ cluster }: { cluster: Cluster }) {
  const { t, format, whole } = useWords();
  const { value: nodes, error } = usePolled<FleetNode[]>('private/grid.get_nodes', { cluster_id: cluster.cluster_id });
  const percent = (value?: number) => (value === undefined ? whole(value) : format.share(value / 100));
  const state = (node: FleetNode) => (
    <span className={node.state === 'failed' ? 'down' : ''}>{t.states[node.state]}</span>
  );
  const remarks = ({ reason, anomalies }: FleetNode) =>
    [reason, ...anomalies.map((name) => t.anomalies[name])].filter(Boolean).join(', ');
  const columns: Column<FleetNode>[] = [
    { key: 'name', head: t.node, start: true, cell: ({ name }) => name },
    { key: 'model', head: t.model, start: true, cell: ({ model }) => model },
    { key: 'grade', head: t.grade, start: true, cell: ({ grade }) => grade.toUpperCase() },
    { key: 'state', head: t.state, start: true, cell: state },
    { key: 'health', head: t.health, cell: (node) => whole(node.health_index) },
    { key: 'risk', head: t.risk, cell: (node) => percent(node.failure_risk_percent) },
    { key: 'leased', head: t.leased, cell: (node) => `${node.leased_units} / ${node.units}` },
    { key: 'busy', head: t.busy, cell: (node) => percent(node.utilisation_percent) },
    { key: 'heat', head: '°C', cell: (node) => whole(node.temperature_c) },
    { key: 'power', head: 'W', cell: (node) => whole(node.power_w) },
    { key: 'remarks', head: t.remarks, start: true, cell: remarks },
  ];
  const shown = nodes?.toSorted((a, b) => a.health_index - b.health_index).slice(0, NODES_SHOWN);
  const count = shown && <span className="muted">{`${shown.length} / ${cluster.nodes}`}</span>;
  return (
    <Panel title={`${t.nodes}: ${cluster.name}`} actions={count} className={css.wide}>
      {shown ? (
        <Table label={t.nodes} columns={columns} rows={shown} rowKey={({ name }) => name} />
      ) : (
        <Empty>{error ?? t.loading}</Empty>
      )}
    </Panel>
  );
}

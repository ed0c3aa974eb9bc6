/** What the page reads of the `grid` methods. Times are seconds since 1970. */

export type Tier = 'spot' | 'standard' | 'guaranteed';

export interface Info {
  agent_id: number;
  now_s: number;
  currency: string;
}

/** Machines that belong to a named cluster. */
export interface Provided {
  provider: string;
  simulated: boolean;
}

export interface Offer extends Provided {
  model: string;
  grade: string;
  region: string;
  capacity: number;
  available: number;
  price: number;
  spot_price?: number;
  guaranteed_price?: number;
  green_price?: number;
  carbon?: number;
  cpus?: number;
  memory_gib?: number;
  disk_gib?: number;
  has_network?: boolean;
  has_own_kernel?: boolean;
  cuda_check?: 'passed' | 'unknown';
  gpu_architecture?: string;
  driver?: string;
  cuda?: string;
  processor?: string;
}

/** All that a purchase can cost. Amounts include the tax. */
export interface WholePrice {
  currency: string;
  total: number;
  storage: number;
  tax: number;
  tax_percents: number[];
  taxation: 'none' | 'included' | 'reverse_charge' | 'not_charged' | 'by_provider';
  leaving: 'free' | 'release_fee' | 'whole_rent';
  leaving_fee: number;
}

export interface Quote extends Provided {
  region: string;
  start_s: number;
  end_s: number;
  price: number;
  total: number;
  commission_percent?: number;
  whole_price?: WholePrice;
  for_workload?: boolean;
}

export interface Lease extends Provided {
  lease_id: number;
  state: 'pending' | 'reserved' | 'running' | 'ended' | 'settled' | 'rejected';
  tier: Tier;
  model: string;
  gpus: number;
  region: string;
  disputed: boolean;
  nodes: { node: string; units: number }[];
  start_s: number;
  end_s: number;
  price: number;
  held: number;
  billed: number;
  release_fee: number;
  energy_wh?: number;
  carbon_g?: number;
  notes: { time_s: number; text: string }[];
}

export interface Job {
  job_id: number;
  name: string;
  lease_id: number;
  state: 'queued' | 'running' | 'succeeded' | 'failed' | 'cancelled';
  exit_code?: number;
  message?: string;
}

export interface Activity extends Provided {
  time_s: number;
  kind: 'started' | 'preempted' | 'replaced' | 'bought_in';
  model: string;
  gpus: number;
}

export interface Spending {
  budget?: number;
  billed: number;
  held: number;
}

export interface Cluster {
  cluster_id: number;
  name: string;
  region: string;
  engine: string;
  simulated: boolean;
  nodes: number;
  healthy_nodes: number;
  units: number;
  leased_units: number;
  prices: { model: string; price: number; spot_price?: number; dynamic: boolean }[];
}

export interface Fleet {
  clusters: Cluster[];
  earned_this_month: number;
  earned: number;
  owed: number;
  bond: number;
}

export interface FleetNode {
  name: string;
  model: string;
  units: number;
  leased_units: number;
  grade: string;
  state: 'healthy' | 'tenant_fault' | 'draining' | 'failed';
  reason?: string;
  temperature_c?: number;
  power_w?: number;
  utilisation_percent?: number;
  health_index: number;
  failure_risk_percent: number;
  anomalies: ('overheating' | 'cooling_degraded' | 'stale_exporter' | 'mining_like')[];
}

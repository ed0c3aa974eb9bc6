import { save } from '../../screens/shared/save';
import { useExchange } from '../../services/context';

export const ACTIONS = ['dismiss', 'warn', 'restrict', 'suspend', 'refer'] as const;
export type Action = (typeof ACTIONS)[number];

export interface Case {
  case_id: number;
  group_id: number;
  state: 'open' | 'proposed' | 'decided';
  opened_ms: number;
  rules: string[];
  proposal?: Action;
  proposer?: string;
  action?: Action;
}

export interface Alert {
  rule: string;
  time_ms: number;
  instrument_name: string;
  summary: string;
  order_ids: (number | string)[];
}

export interface Note {
  time_ms: number;
  author: string;
  step: string;
  text: string;
}

export interface Customer {
  account_id: number;
  state: 'submitted' | 'needs_information' | 'approved' | 'rejected';
  revision: number;
  application: {
    name: string;
    company: boolean;
    country: string;
    lei?: string;
    birth_date?: string;
    identifier?: string;
    owners: { name: string; percent: number }[];
    bank_accounts: string[];
  };
  documents: string[];
  reason: string;
}

export interface Dispute {
  dispute_id: number;
  account_id: number;
  kind: string;
  id: number;
  state: 'opened' | 'answered' | 'mediated' | 'decided' | 'closed';
  due_ms: number;
  overdue: boolean;
  remedy: string;
  steps: Note[];
}

/** Calls a private method of the supervision service. */
export function useSupervision() {
  const { api } = useExchange();
  return <T>(method: string, params: object = {}) => api.call<T>(`private/supervision.${method}`, params);
}

/** The type of a file that the browser never interprets. */
export const BYTES = 'application/octet-stream';

export const saveJson = (name: string, value: unknown): void => save(name, JSON.stringify(value, null, 2), BYTES);

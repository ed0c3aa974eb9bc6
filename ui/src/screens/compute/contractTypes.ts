import type { WholePrice } from './types';

export interface TenderAnswer {
  whole_price?: WholePrice;
  answer_id: number;
  provider: string;
  simulated: boolean;
  price: number;
  rent: number;
  first_instalment: number;
  buyer_deposit: number;
  provider_deposit: number;
  confirmation: string;
}

export interface Tender {
  tender_id: number;
  terms: {
    model: string;
    gpus: number;
    start_s: number;
    months: number;
    pricing: string;
    grade: string;
    region?: string;
  };
  own: boolean;
  sale?: boolean;
  answers_end_s?: number;
  answers: TenderAnswer[];
}

export interface Security {
  held: number;
  guaranteed: number;
  titles: number;
  required: number;
  call_due_s?: number;
}

export interface Contract {
  contract_id: number;
  state: string;
  side: 'buyer' | 'provider';
  model: string;
  gpus: number;
  provider: string;
  simulated: boolean;
  pricing: string;
  price: number;
  months: { start_s: number; due_s: number; rent: number; lease_id?: number }[];
  buyer_security: Security;
  provider_security: Security;
  payment_due_s?: number;
  cure_due_s?: number;
  damages: number;
  adjustments?: { start_s: number; price: number; amount: number; paid: boolean }[];
  replacement?: { request_by_s: number; tender_id?: number; correction?: number };
  reason?: string;
  confirmation: string;
}

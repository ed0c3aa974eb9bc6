import { readWhole } from '../../format/readNumber';
import type { BookWindow } from './bookTypes';

const HOUR_S = 3600;

/** A window as typed. `start` is UTC as `2027-01-15T13:00`. */
export interface WindowForm {
  model: string;
  nodeGpus: string;
  start: string;
  hours: string;
}

/** The parameters of `get_book`, or null while the form does not name a window. */
export function windowOf(form: WindowForm) {
  const start_s = Date.parse(`${form.start}Z`) / 1000;
  const hours = readWhole(form.hours);
  const node_gpus = readWhole(form.nodeGpus);
  return form.model && hours && node_gpus && start_s % HOUR_S === 0
    ? { model: form.model, start_s, hours, node_gpus }
    : null;
}

export const formOf = (window: BookWindow): WindowForm => ({
  model: window.model,
  nodeGpus: String(window.node_gpus),
  start: new Date(window.start_s * 1000).toISOString().slice(0, 16),
  hours: String((window.end_s - window.start_s) / HOUR_S),
});

/** A whole day, so many days after the venue's today. */
export function firstForm(nowS: number, daysAhead = 1): WindowForm {
  const start_s = (Math.floor(nowS / (24 * HOUR_S)) + daysAhead) * 24 * HOUR_S;
  return formOf({ model: 'H100', node_gpus: 8, start_s, end_s: start_s + 24 * HOUR_S });
}

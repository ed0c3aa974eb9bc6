import { createStore } from 'zustand/vanilla';
import { marginUsed } from '../account/marginUsed';
import { currentPrice } from '../tickers/Ticker';
import type { AccountService } from '../account/accountService';
import { marginCallPrice } from '../account/marginCall';
import type { Fill } from '../account/records';
import type { InstrumentsService } from '../instruments/instrumentsService';
import type { OptionsService } from '../options/optionsService';
import type { TickersService } from '../tickers/tickersService';
import { isOfContract, isReached, parseAlerts, type Alert } from './Alert';

const STORED_AS = 'calx.alerts';
const PERCENT = 100;

interface Sources {
  account: Pick<AccountService, 'store' | 'onFill'>;
  instruments: Pick<InstrumentsService, 'store' | 'know'>;
  options: Pick<OptionsService, 'store' | 'follow'>;
  tickers: Pick<TickersService, 'store'>;
}

/** What a trader wants to be told of, kept in this browser. It is looked for as long as the page is open. */
export function createAlertsService({ account, instruments, options, tickers }: Sources) {
  const store = createStore<{ alerts: Alert[] }>(() => ({ alerts: parseAlerts(localStorage.getItem(STORED_AS)) }));
  const listeners = new Set<(alert: Alert, fill?: Fill) => void>();
  const followed = new Map<string, () => void>();

  const callDistances = (): number[] => {
    const { positions, balances } = account.store.getState();
    const { byName } = instruments.store.getState();
    return positions.flatMap((position) => {
      const contract = byName[position.instrument];
      const money = balances.find(({ currency }) => currency === contract?.settlementCurrency);
      const price = contract && money ? marginCallPrice(position, contract, money) : null;
      const { markPrice } = position;
      return price === null || !markPrice ? [] : [(Math.abs(markPrice - price) / Math.abs(markPrice)) * PERCENT];
    });
  };

  const valueOf = ({ kind, instrument }: Alert): number | null => {
    if (kind === 'marginCall') return callDistances().sort((a, b) => a - b)[0] ?? null;
    if (kind === 'marginUsed') {
      const used = account.store.getState().balances.map((balance) => (marginUsed(balance) ?? 1) * PERCENT);
      return used.length === 0 ? null : Math.max(...used);
    }
    const quote = options.store.getState().quotes[instrument ?? ''];
    if (kind === 'above' || kind === 'below') {
      return currentPrice(tickers.store.getState().byName[instrument ?? '']) ?? quote?.mark ?? null;
    }
    return quote?.markVolatility ?? null;
  };

  const look = () => {
    const reached = new Map<number, Alert>();
    for (const alert of store.getState().alerts) {
      const value = alert.kind === 'fills' || alert.reached ? null : valueOf(alert);
      if (isReached(alert, value)) reached.set(alert.id, { ...alert, reached: { atMs: Date.now(), value } });
    }
    if (reached.size === 0) return;
    // All at once, because each change is looked at anew.
    store.setState(({ alerts }) => ({ alerts: alerts.map((alert) => reached.get(alert.id) ?? alert) }));
    reached.forEach((alert) => listeners.forEach((listener) => listener(alert)));
  };

  /** Options are quoted for who asks alone. */
  const follow = () => {
    const { alerts } = store.getState();
    const wanted = new Set(alerts.flatMap(({ instrument, reached }) => (instrument && !reached ? [instrument] : [])));
    for (const [name, stop] of followed) {
      if (wanted.has(name)) continue;
      stop();
      followed.delete(name);
    }
    for (const name of wanted) {
      const contract = instruments.store.getState().byName[name];
      if (!contract) void instruments.know(name);
      else if (contract.kind === 'option' && !followed.has(name)) followed.set(name, options.follow([contract]));
    }
  };

  store.subscribe(({ alerts }) => {
    localStorage.setItem(STORED_AS, JSON.stringify(alerts));
    follow();
    look();
  });
  instruments.store.subscribe(({ byName }, before) => byName !== before.byName && follow());
  [tickers.store, options.store, account.store].forEach((source) => source.subscribe(look));
  account.onFill((fill) => {
    const alert = store.getState().alerts.find(({ kind }) => kind === 'fills');
    if (alert) listeners.forEach((listener) => listener(alert, fill));
  });

  return {
    store,
    /** Called with each alert that is reached, and with the trade if it is about own trades. */
    onReached: (listener: (alert: Alert, fill?: Fill) => void) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    set: ({ kind, instrument, limit }: Pick<Alert, 'kind' | 'instrument' | 'limit'>) =>
      store.setState(({ alerts }) => {
        const id = Math.max(0, ...alerts.map((alert) => alert.id)) + 1;
        const about = isOfContract(kind) ? instrument : null;
        const kept = kind === 'fills' ? alerts.filter((alert) => alert.kind !== 'fills') : alerts;
        return { alerts: [...kept, { id, kind, instrument: about, limit, reached: null }] };
      }),
    remove: (id: number) => store.setState(({ alerts }) => ({ alerts: alerts.filter((alert) => alert.id !== id) })),
  };
}

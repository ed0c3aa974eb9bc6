import { useFormat } from '../../format/useFormat';
import { Ask, ONCE, requestId, usePolled, type FieldProps } from '../../kit';
import { useExchange } from '../../services/context';
import { UnknownResult } from '../../services/rpc/RpcError';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import { TEXTS, type Word } from './texts';

const ALLOWANCE_TRIES = 20;
const ALLOWANCE_PAUSE_MS = 250;

interface Info {
  agent_id: number;
  currency: string;
}

type Input = Omit<FieldProps, 'name' | 'label'>;

/** The GPU model that forms open with. */
export const DEFAULT_MODEL = 'H100';

/** The kinds of field. Each takes its default. */
export const field = {
  text: (defaultValue = ''): Input => ({ defaultValue }),
  whole: (defaultValue?: number): Input => ({ number: 'whole', defaultValue }),
  amount: (defaultValue?: number): Input => ({ number: 'amount', defaultValue }),
  decimal: (defaultValue?: number): Input => ({ number: 'decimal', defaultValue }),
  date: (defaultValue: string): Input => ({ type: 'date', defaultValue }),
  choice: (names: string[]): Input => ({ options: Object.fromEntries(names.map((name) => [name, name])) }),
};

/** A typed percentage as a fraction. */
export const shareOf = (percent: string): number => Number((Number(percent) / 100).toFixed(6));

/** The section's texts, formats and commands. */
export function useFinance() {
  const t = useTranslated(TEXTS);
  const format = useFormat();
  const { api } = useExchange();
  const { roles } = useVisitor();

  /** Sends a command. The allowance first rises by what the command lets the service take, since other deals rely on the rest. */
  const send = async (method: string, params: object, cost = 0, costCurrency?: string) => {
    const info = await api.call<Info>('public/finance.get_info', {});
    const [agent_id, currency] = [info.agent_id, costCurrency ?? info.currency];
    const allow = async (change: number) => {
      if (change === 0) return;
      const holds = await api.call<(Info & { allowance: number })[]>('private/calx.get_holds', {});
      const now = holds.find((hold) => hold.agent_id === agent_id && hold.currency === currency)?.allowance ?? 0;
      const amount = Math.max(0, Number((now + change).toFixed(6)));
      await api.call('private/calx.set_allowance', { agent_id, currency, amount });
    };
    await allow(Math.ceil(cost));
    // The service may read the new allowance later than the gateway did. Currency exchange leaves that check to the exchange.
    for (let tries = 0; cost > 0 && !costCurrency && tries < ALLOWANCE_TRIES; tries++) {
      if ((await api.call<{ allowance: number }>('private/finance.get_account', {})).allowance >= cost) break;
      await new Promise((resolve) => setTimeout(resolve, ALLOWANCE_PAUSE_MS));
    }
    await api.call(`private/finance.${method}`, { request_id: requestId(), ...params }).catch(async (failure) => {
      // A command that may have been executed still needs its allowance.
      if (!(failure instanceof UnknownResult)) await allow(-Math.ceil(cost));
      throw failure;
    });
  };

  return {
    t,
    format,
    api,
    send,
    signedIn: roles.includes('read'),
    money: (value?: number) => format.money(value ?? null),
    percent: (share: number) => `${format.decimal(100 * share, 2)}%`,
    /** A button that opens a dialog with these fields, each labelled by its name; without any it asks for confirmation. */
    ask: <Name extends Word>(
      label: Word,
      fields: Record<Name, Input>,
      onSubmit: (typed: Record<Name, string>) => Promise<unknown>,
      { small = true, ...rest }: { description?: string; primary?: boolean; small?: boolean } = {},
    ) =>
      roles.includes('trade') && (
        <Ask<Name>
          label={t[label]}
          fields={(Object.keys(fields) as Name[]).map((name) => ({ name, label: t[name], ...fields[name] }))}
          {...{ onSubmit, small, ...rest }}
        />
      ),
  };
}

/** The visitor's account number. */
export function useMe(): number | undefined {
  const params = useVisitor().roles.includes('read') ? {} : null;
  return usePolled<{ account_id: number }>('private/finance.get_account', params, ONCE).value?.account_id;
}

export const useCurrency = () => usePolled<Info>('public/finance.get_info', {}, ONCE).value?.currency;

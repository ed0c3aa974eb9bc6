import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useIsDemo } from '../../sections/useVisitor';
import { useExchange } from '../../services/context';
import { asRpcError } from '../../services/rpc/RpcError';
import { isBeforeOpening, untilOpening, untilQuoted, type OrderTarget } from '../../services/venue/opening';
import { dismiss, notify, notifyPending } from '../notices/noticesStore';

export interface Opening {
  /**
   * Calls `send` and resolves to its result. While a demo's market is closed it first waits for the opening, and resolves to
   * null if that wait is cancelled. A later call replaces one that still waits.
   *
   * @param target the order's instrument, or just `{ product }`
   * @param send is called a second time only if it fails with `MARKET_CLOSED`, so it must have changed nothing by then
   */
  whenOpen: <T>(target: OrderTarget, send: () => Promise<T>) => Promise<T | null>;
  isWaiting: boolean;
  cancel: () => void;
}

/** Whether `useOpening` would hold such an order back now. */
export function useAwaitsOpening(target: OrderTarget): boolean {
  const isDemo = useIsDemo();
  return useStore(useExchange().venue.store, (state) => isDemo && isBeforeOpening(state, target));
}

/**
 * Holds an order back during a demo's close, which lasts seconds; other venues get it at once. A notice says that it waits and
 * has a button to cancel. Leaving the form or losing the connection cancels too.
 */
export function useOpening(): Opening {
  const { t } = useTranslation();
  const { api, venue } = useExchange();
  const isDemo = useIsDemo();
  const [isWaiting, setWaiting] = useState(false);
  const latest = useRef<AbortController>(null);
  const cancel = useCallback(() => latest.current?.abort(), []);
  useEffect(() => cancel, [cancel]);

  const wait = async (target: OrderTarget, attempt: AbortController): Promise<boolean> => {
    const { pace, hasTour } = venue.store.getState();
    if (hasTour && !pace?.paused) {
      // On a slow clock the close would last minutes. If this call fails, the opening still comes by itself.
      api.call('private/calx.start_demo_scene', { scene: 'opening' }).catch(() => {});
    }
    const text = t(pace?.paused ? 'ticket.opening.paused' : 'ticket.opening.waits');
    const noticeId = notifyPending(text, () => attempt.abort());
    setWaiting(true);
    const hasOpened =
      (await untilOpening(venue.store, target, attempt.signal)) && (await untilQuoted(api, target, attempt.signal));
    dismiss(noticeId);
    if (latest.current === attempt) setWaiting(false);
    if (!hasOpened) notify(t('ticket.opening.notSent'), 'warn');
    return hasOpened;
  };

  const whenOpen: Opening['whenOpen'] = async (target, send) => {
    if (!isDemo) return send();
    cancel();
    setWaiting(false);
    const attempt = new AbortController();
    latest.current = attempt;
    const waitAndSend = async () => {
      const maySend = !isBeforeOpening(venue.store.getState(), target) || (await wait(target, attempt));
      return maySend ? send() : null;
    };
    try {
      return await waitAndSend();
    } catch (thrown) {
      if (asRpcError(thrown).reason !== 'MARKET_CLOSED') throw thrown;
      // The market closed while the order was on its way.
      await venue.reload();
      return waitAndSend();
    }
  };

  return { whenOpen, isWaiting, cancel };
}

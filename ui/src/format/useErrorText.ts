import { useTranslation } from 'react-i18next';
import type { Messages } from '../i18n/messages';
import { NOT_CONNECTED, TIMED_OUT, TOO_MANY_REQUESTS, UnknownResult, type RpcError } from '../services/rpc/RpcError';
import { useFormat } from './useFormat';
import { useServerText } from './useServerText';

type Reason = keyof Messages['refusals'];
type Limit = keyof Messages['limits'];
type Name = keyof Messages['errors']['named'];

/** The page's words for these would hide which parameter or service it is, and why. */
const DETAILED = ['invalid_params', 'service_unavailable'];

/** The error in words, with the limit where one was met; the exchange's own words where this page has none for them. */
export function useErrorText(): (error: RpcError) => string {
  const { t, i18n } = useTranslation();
  const format = useFormat();
  const say = useServerText();

  const limitText = ({ reason, limit }: RpcError): string | null => {
    if (limit === null || !i18n.exists(`limits.${reason}`)) return null;
    const { currency } = limit;
    const count = (value: number) =>
      currency === null
        ? t('ticket.lotCount', { count: value, lots: format.lots(value) })
        : `${format.money(value)} ${currency}`;
    const values = {
      required: count(limit.required),
      available: count(limit.available),
      missing: count(limit.missing),
    };
    return t(`limits.${reason as Limit}`, values);
  };

  return (error) => {
    if (error instanceof UnknownResult) return t('lost.unknown');
    if (error.isExpired) return t('errors.expired');
    if (error.code === NOT_CONNECTED) return t('errors.notConnected');
    if (error.code === TIMED_OUT) return t('errors.timedOut');
    if (error.code === TOO_MANY_REQUESTS) return t('errors.tooMany');
    const known = limitText(error);
    if (known !== null) return known;
    if (i18n.exists(`refusals.${error.reason}`)) return t(`refusals.${error.reason as Reason}`);
    if (DETAILED.includes(error.message) && error.detail) return say(error.detail);
    if (i18n.exists(`errors.named.${error.message}`)) return t(`errors.named.${error.message as Name}`);
    return say(error.detail || error.message);
  };
}

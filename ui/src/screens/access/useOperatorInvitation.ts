import { useState } from 'react';
import { ONCE, usePolled } from '../../kit';
import { useExchange, useSettings } from '../../services/context';
import { usePublicAddress } from '../operate/useSigning';
import { useInvitationTexts } from './invitationTexts';
import type { Role } from './roles';

const EMAIL = /^[\w+'=.-]+@[^\s@]+\.\p{L}[^\s@.]+$/u;

interface Invited {
  username: string;
  accountId: number;
  link: string;
  /** Says where the link is mailed to, if it is. */
  mailNote?: string;
}

/** Invites a user as an operator, by mail where that is possible, and keeps the last invitation. */
export function useOperatorInvitation() {
  const { api } = useExchange();
  const { language } = useSettings();
  const texts = useInvitationTexts();
  const address = usePublicAddress();
  const options = usePolled<{ mails: boolean }>('public/identity.get_access_options', {}, ONCE).value;
  const [invited, setInvited] = useState<Invited>();

  const invite = async (accountId: number, username: string, [role, ...others]: Role[], reset = false) => {
    // A reset is the remedy for a lost or stolen mailbox, so its link must not go there.
    const isMailed = !reset && options?.mails && EMAIL.test(username.trim());
    const { token } = await api.call<{ token: string }>('private/identity.invite', {
      username,
      role,
      other_roles: others,
      account_id: accountId,
      reset,
      ...(isMailed && { mail_language: language }),
    });
    const mailNote = isMailed ? texts.mailed(username) : undefined;
    setInvited({ username, accountId, link: `${address}#invite=${token}`, mailNote });
  };
  return { invite, invited, nameHint: options && (options.mails ? texts.willMail : texts.cannotMail) };
}

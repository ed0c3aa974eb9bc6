import { useCallback, useEffect, useState } from 'react';
import { Body, Code, Form, Note, Page, Panel, useAction } from '../../kit';
import { keepSignIn, pendingSignIn } from '../../services/account/signInLinks';
import { useExchange, useLinkState } from '../../services/context';
import { SignUpLink } from '../header/SignUpLink';
import { QrCode } from './QrCode';
import { useTexts } from './texts';

interface Credentials {
  client_id: string;
  client_secret: string;
  username: string;
  role: string;
}

interface Invited {
  username: string;
  totp_secret: string;
  totp_uri: string;
}

const HOME: Record<string, string> = {
  admin: '#account',
  provider: '#compute/provide',
  operator: '#operate',
  compliance: '#compliance',
  regulator: '#compliance',
};
const TRIES = 4;
const RETRY_MS = 250;

/** Signs a person in, with a password or at the venue's provider, and accepts invitations. */
export function SignInView() {
  const texts = useTexts();
  const { api, session } = useExchange();
  const isLive = useLinkState() === 'live';
  const { run, busy, fault } = useAction();
  const [hasOidc, setHasOidc] = useState(false);
  const [invited, setInvited] = useState<Invited | null>(null);

  const start = useCallback(
    async (method: string, params: object) => {
      const answer = await api.call<Credentials>(`public/identity.${method}`, params);
      keepSignIn({});
      const signOutUrl =
        method === 'finish_oidc' ? await api.call<string>('public/identity.get_sign_out_url') : undefined;
      // The gateway may read the new session a moment after the service has.
      for (let left = TRIES; left > 0; left--) {
        await session.signIn({
          clientId: answer.client_id,
          secret: answer.client_secret,
          name: answer.username,
          signOutUrl,
        });
        if (session.store.getState().status === 'signedIn') {
          window.location.replace(HOME[answer.role] ?? '#home');
          return;
        }
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
      throw session.store.getState().error ?? new Error();
    },
    [api, session],
  );

  useEffect(() => {
    // Logging out reconnects, and the options can be read only afterwards.
    if (!isLive) return;
    const load = async () => {
      const pending = pendingSignIn();
      const { token } = pending;
      // A provider's code works once, and an invitation is kept only while it is open.
      keepSignIn({});
      setHasOidc((await api.call<{ oidc: boolean }>('public/identity.get_options')).oidc);
      if (token) {
        setInvited(await api.call<Invited>('public/identity.get_invitation', { token }));
        keepSignIn({ token });
      }
      if (pending.error) throw new Error(`${texts.ssoRefused} ${pending.error}`);
      if (pending.code) await start('finish_oidc', pending);
    };
    const timer = setTimeout(() => void run(load));
    return () => clearTimeout(timer);
  }, [api, isLive, run, start, texts.ssoRefused]);

  const toProvider = async ({ code }: { code?: string }) => {
    const { url, flow } = await api.call<{ url: string; flow: string }>('public/identity.start_oidc');
    keepSignIn({ token: pendingSignIn().token, totp_code: code || undefined, flow });
    if (/^https?:/.test(url)) window.location.assign(url);
  };
  const code = { name: 'code', label: texts.code, inputMode: 'numeric', autoComplete: 'one-time-code' } as const;

  return (
    <Page
      narrow
      title={invited ? texts.accept : texts.signIn}
      lead={invited?.username}
      actions={!invited && <SignUpLink />}
    >
      {fault}
      <Panel title={texts.withPassword}>
        {invited ? (
          <>
            <Body>
              <Note>{texts.enrol}</Note>
              <QrCode text={invited.totp_uri} label={texts.qrCode} />
              <Code>{invited.totp_secret}</Code>
              <a href={invited.totp_uri}>{texts.openApp}</a>
            </Body>
            <Form
              fields={[
                {
                  name: 'password',
                  label: texts.newPassword,
                  type: 'password',
                  minLength: 12,
                  autoComplete: 'new-password',
                },
                code,
              ]}
              submit={texts.accept}
              disabled={busy}
              onSubmit={(values) => start('accept_invitation', { ...values, token: pendingSignIn().token })}
            />
          </>
        ) : (
          <Form
            fields={[
              { name: 'username', label: texts.username, autoComplete: 'username' },
              { name: 'password', label: texts.password, type: 'password', autoComplete: 'current-password' },
              code,
            ]}
            submit={texts.signIn}
            disabled={busy}
            onSubmit={(values) => start('sign_in', values)}
          />
        )}
      </Panel>
      {hasOidc && (
        <Panel title={texts.withProvider}>
          <Form
            fields={invited ? [{ ...code, label: texts.ssoCode, required: false }] : []}
            submit={texts.sso}
            disabled={busy}
            onSubmit={toProvider}
          />
        </Panel>
      )}
    </Page>
  );
}

import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useExchange } from '../../services/context';
import button from '../shared/button.module.css';
import { LoginDialog } from './LoginDialog';
import { askForKey, login } from './loginStore';
import { AccountMenu } from './Menus';

/** Who is logged in; opens the login dialog or the account's menu. */
export function SessionControl() {
  const { t } = useTranslation();
  const { session } = useExchange();
  const { status, clientId, name } = useStore(session.store);
  const { asking } = useStore(login);

  if (status === 'signedIn' && clientId) return <AccountMenu clientId={clientId} name={name ?? clientId} />;
  const waiting = status === 'signingIn';
  return (
    <>
      <button type="button" className={button.primary} disabled={waiting} data-testid="log-in" onClick={askForKey}>
        {waiting ? t('session.signingIn') : t('session.logIn')}
      </button>
      {asking && <LoginDialog onClose={() => login.setState({ asking: false })} />}
    </>
  );
}

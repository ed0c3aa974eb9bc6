import { useTranslation } from 'react-i18next';
import { ConnectionBadge } from './ConnectionBadge';
import { Doors, Tabs } from './Doors';
import css from './header.module.css';
import { Logo } from './Logo';
import { PhoneMenu } from './Menus';
import { Preferences } from './Preferences';
import { SessionControl } from './SessionControl';
import { useNavigation } from './useNavigation';
import { VenueClock } from './VenueClock';

export function Header() {
  const { t } = useTranslation();
  const { inConsole } = useNavigation();
  return (
    <header className={css.header}>
      <div className={css.top}>
        <PhoneMenu />
        <h1 className={css.brand}>
          <Logo />
          {t('app.name')}
          {inConsole && <small>{t('sections.console')}</small>}
        </h1>
        <Doors />
        <ConnectionBadge />
        <Preferences />
        <SessionControl />
      </div>
      <div className={css.bar}>
        <Tabs />
        <VenueClock />
      </div>
    </header>
  );
}

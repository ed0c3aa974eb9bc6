import * as Menu from '@radix-ui/react-dropdown-menu';
import { useTranslation } from 'react-i18next';
import type { Link } from '../../sections/navigation';
import { useExchange, useSettings } from '../../services/context';
import css from './menu.module.css';
import { useNavigation } from './useNavigation';

export const GAP_PX = 8;

function Items({ links, explained }: { links: Link[]; explained?: boolean }) {
  const { language } = useSettings();
  return links.map(({ href, title, about, isOpen }) => (
    <Menu.Item key={href} asChild>
      <a href={href} aria-current={isOpen ? 'page' : undefined}>
        {title[language]}
        {explained && about && <small> {about[language]}</small>}
      </a>
    </Menu.Item>
  ));
}

export function AccountMenu({ clientId, name }: { clientId: string; name: string }) {
  const { t } = useTranslation();
  const { session } = useExchange();
  const { account } = useNavigation();
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger className={css.account} data-testid="account" title={t('session.signedInAs', { clientId })}>
        <i aria-hidden data-initial={[...name][0]} />
        <span>{name}</span>
      </Menu.Trigger>
      <Menu.Content className={css.menu} align="end" sideOffset={GAP_PX} collisionPadding={GAP_PX}>
        <Items links={account} />
        {account.length > 0 && <Menu.Separator className={css.separator} />}
        <Menu.Item onSelect={() => session.signOut()}>{t('session.logOut')}</Menu.Item>
      </Menu.Content>
    </Menu.Root>
  );
}

/** The sections that the visitor has not begun to use. */
export function MoreMenu() {
  const { t } = useTranslation();
  const { more } = useNavigation();
  if (more.length === 0) return null;
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger data-testid="more">
        {t('sections.more')}
        <svg width="8" height="8" viewBox="0 0 8 8" fill="none" stroke="currentColor" strokeWidth="1.4" aria-hidden>
          <path d="M.5 2 4 5.5 7.5 2" />
        </svg>
      </Menu.Trigger>
      <Menu.Content className={css.menu} align="start" sideOffset={GAP_PX} collisionPadding={GAP_PX}>
        <Items links={more} explained />
      </Menu.Content>
    </Menu.Root>
  );
}

/** The main navigation on a narrow screen. */
export function PhoneMenu() {
  const { t } = useTranslation();
  const { main, more, other } = useNavigation();
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger className={css.burger} aria-label={t('sections.menu')} data-testid="menu">
        <svg width="18" height="18" viewBox="0 0 18 18" stroke="currentColor" strokeWidth="1.6" aria-hidden>
          <path d="M2 4h14M2 9h14M2 14h14" />
        </svg>
      </Menu.Trigger>
      <Menu.Content className={css.menu} align="start" sideOffset={GAP_PX} collisionPadding={GAP_PX}>
        <Items links={main} />
        {more.length > 0 && <Menu.Separator className={css.separator} />}
        <Items links={more} explained />
        {other.length > 0 && <Menu.Separator className={css.separator} />}
        <Items links={other} />
      </Menu.Content>
    </Menu.Root>
  );
}

import { lazy, Suspense, type ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useLinkState } from '../../services/context';
import { door, type Door } from '../../services/door/door';
import { AlertMessages } from '../alerts/AlertMessages';
import { Header } from '../header/Header';
import { Notices } from '../notices/Notices';
import { Banner } from './Banner';
import css from './desk.module.css';
import { Footer } from './Footer';

/** What stands behind each door; fetched when it is opened. */
const VIEWS: Record<Door, ComponentType> = {
  hedge: lazy(() => import('../hedge/HedgeDoor').then(({ HedgeDoor }) => ({ default: HedgeDoor }))),
  trade: lazy(() => import('./TradeDoor').then(({ TradeDoor }) => ({ default: TradeDoor }))),
  maker: lazy(() => import('../maker/MakerDoor').then(({ MakerDoor }) => ({ default: MakerDoor }))),
  operate: lazy(() => import('../operate/OperateDoor').then(({ OperateDoor }) => ({ default: OperateDoor }))),
};

/** The first places that the keyboard can jump to behind each door. */
const SKIPS = {
  hedge: [
    ['wish', 'toWish'],
    ['offer', 'toOffer'],
  ],
  trade: [
    ['ticket', 'toTicket'],
    ['book', 'toBook'],
  ],
  maker: [
    ['fills', 'toFills'],
    ['parameters', 'toParameters'],
  ],
  operate: [
    ['markets', 'toMarkets'],
    ['contracts', 'toContracts'],
  ],
} as const;

/** The whole page: one header, one account and one clock for all doors. */
export function Desk() {
  const { t } = useTranslation();
  const link = useLinkState();
  const open = useStore(door, (state) => state.open);
  const View = VIEWS[open];
  return (
    <div className={css.desk} data-link={link} data-door={open}>
      <nav className={css.skip}>
        {SKIPS[open].map(([id, text]) => (
          <a key={id} href={`#${id}`}>
            {t(`skip.${text}`)}
          </a>
        ))}
      </nav>
      <Header />
      <Banner />
      <Suspense fallback={<main className={css.opening} aria-busy />}>
        <View />
      </Suspense>
      <Footer />
      <Notices />
      <AlertMessages />
    </div>
  );
}

import { useStore } from 'zustand';
import css from '../../maker/maker.module.css';
import { MakerView } from '../../maker/MakerView';
import { OwnMaker } from '../../maker/OwnMaker';
import { useTexts } from '../../maker/useTexts';
import { useExchange } from '../../services/context';
import { Empty } from '../shared/Empty';

/** A market maker for its trader: the demo's, or the person's own at an address that the exchange lets its page talk to. */
export function MakerDoor() {
  const { texts } = useTexts();
  const { venue, session, account, instruments, demoMaker } = useExchange();
  const maker = useStore(venue.store, (known) => known.maker);
  const signedIn = useStore(session.store, ({ status }) => status === 'signedIn');
  const fills = useStore(account.store, (state) => state.fills);
  const byName = useStore(instruments.store, (state) => state.byName);
  if (maker?.demo) {
    const watchers = fills.map((fill) => ({
      instrumentId: byName[fill.instrument]?.id ?? 0,
      timeMs: fill.timestampMs,
    }));
    return (
      <MakerView line={demoMaker} watchers={watchers} locked={signedIn ? undefined : texts.signInFirst}>
        <span className="muted">{texts.demo}</span>
      </MakerView>
    );
  }
  if (maker?.pages.length) return <OwnMaker origins={maker.pages} />;
  return (
    <main id="main" className={css.main} aria-busy={!maker}>
      {maker && <Empty>{texts.noPages}</Empty>}
    </main>
  );
}

import { useCallback, useState } from 'react';
import button from '../screens/shared/button.module.css';
import { Empty } from '../screens/shared/Empty';
import { Segmented } from '../screens/shared/Segmented';
import { DeskPanels } from './DeskPanels';
import { LogPanel } from './LogPanel';
import { ParametersPanel } from './ParametersPanel';
import { TopBar } from './TopBar';
import css from './maker.module.css';
import { useDesks } from './useDesks';
import { useTexts } from './useTexts';

const STORED_AS = 'calx.maker.token';
const TOKEN = /^[!-~]+$/;
const STALE_MS = 3_000;

/** A link may bring the token behind `#token=`; it is taken out of the address, and so out of the history. */
function knownToken(): string | null {
  const linked = new URLSearchParams(location.hash.slice(1)).get('token');
  if (linked !== null) history.replaceState(null, '', location.pathname);
  if (linked && TOKEN.test(linked)) sessionStorage.setItem(STORED_AS, linked);
  return sessionStorage.getItem(STORED_AS);
}

/** Asks for the token, which stays in this tab, and then shows the maker. */
export function MakerPage() {
  const { texts } = useTexts();
  const [token, setToken] = useState(knownToken);
  const [wrong, setWrong] = useState(false);
  const leave = useCallback((refused = true) => {
    sessionStorage.removeItem(STORED_AS);
    setToken(null);
    setWrong(refused);
  }, []);
  const enter = (form: FormData) => {
    const typed = (form.get('token') as string).trim();
    if (!TOKEN.test(typed)) return setWrong(true);
    sessionStorage.setItem(STORED_AS, typed);
    setToken(typed);
  };
  if (token) return <SignedIn token={token} onLeave={leave} />;
  return (
    <>
      <TopBar />
      <main>
        <form className={css.door} action={enter}>
          <label htmlFor="token">{texts.token}</label>
          <input
            id="token"
            name="token"
            type="password"
            autoComplete="current-password"
            className={css.field}
            required
            autoFocus
          />
          <p className="muted">{texts.tokenHint}</p>
          {wrong && (
            <p role="alert" className={css.warning}>
              {texts.wrongToken}
            </p>
          )}
          <button className={button.primary}>{texts.signIn}</button>
        </form>
      </main>
    </>
  );
}

function SignedIn({ token, onLeave }: { token: string; onLeave: (refused?: boolean) => void }) {
  const { texts, word } = useTexts();
  const { desks, lost, change } = useDesks(token, onLeave);
  const [venue, setVenue] = useState('');
  const shown = desks.find((each) => each.venue === venue) ?? desks[0];
  const old = lost || (!!shown?.desk && shown.ageMs > STALE_MS);
  return (
    <>
      <TopBar>
        {old ? (
          <span role="alert" className={css.warning}>
            {lost ? texts.lost : texts.stale}
          </span>
        ) : (
          shown && <span>{word(shown.state)}</span>
        )}
        {shown && desks.length > 1 && (
          <Segmented
            label={texts.venue}
            value={shown.venue}
            options={desks.map((each) => ({ value: each.venue, text: each.venue }))}
            onChange={setVenue}
          />
        )}
        <button className={button.plain} onClick={() => onLeave(false)}>
          {texts.signOut}
        </button>
      </TopBar>
      {shown && (
        <main key={shown.venue} className={css.page}>
          <div className={css.panels} data-old={old}>
            {shown.desk ? <DeskPanels desk={shown.desk} venue={shown} /> : <Empty>{texts.waiting}</Empty>}
          </div>
          <div className={css.side}>
            <ParametersPanel parameters={shown.parameters} onChange={(changes) => change(shown.venue, changes)} />
            <LogPanel notices={shown.notices} />
          </div>
        </main>
      )}
    </>
  );
}

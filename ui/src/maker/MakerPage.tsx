import { useState } from 'react';
import css from './maker.module.css';
import { OwnMaker } from './OwnMaker';
import { keepToken } from './tokens';
import { TopBar } from './TopBar';

/** A link may bring the token behind `#token=`; it is taken out of the address, and so out of the history. */
function takeLink(): string[] {
  const linked = new URLSearchParams(location.hash.slice(1)).get('token');
  if (linked !== null) {
    history.replaceState(null, '', location.pathname);
    keepToken(location.origin, linked);
  }
  return [location.origin];
}

/** The page that a maker serves itself. */
export function MakerPage() {
  const [origins] = useState(takeLink);
  return (
    <>
      <TopBar />
      <div className={css.alone}>
        <OwnMaker origins={origins} />
      </div>
    </>
  );
}

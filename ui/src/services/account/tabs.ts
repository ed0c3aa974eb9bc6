import type { Key, Session } from './session';

/** Pages at which somebody else may mean to sign in. */
const OWN_SIGN_IN = /^#(signin|signup|recover|claim|operate|compliance)/;
const SEEN_STORED_AS = 'calx.seen';
const OTHER_ANSWERS_MS = 100;

/**
 * Signs a new tab in with the session of the open ones, so that no secret outlasts the last tab. If they have different sessions, it takes
 * none. An answer repeats the number of its question.
 */
export function shareSession(session: Pick<Session, 'lend' | 'borrow'>): void {
  const channel = new BroadcastChannel(`calx.session ${window.location.pathname}`);
  const offered = new Set<string>();
  let isAsking = !sessionStorage.getItem(SEEN_STORED_AS) && !OWN_SIGN_IN.test(window.location.hash);
  const question = Math.random();
  sessionStorage.setItem(SEEN_STORED_AS, 'yes');
  channel.onmessage = ({ data }: MessageEvent<{ question: number; key?: Key }>) => {
    const key = data.key ?? session.lend();
    if (!key) return;
    if (!data.key) return channel.postMessage({ ...data, key });
    if (data.question !== question) return;
    offered.add(key.clientId);
    setTimeout(() => {
      if (isAsking && offered.size === 1) session.borrow(key);
      isAsking = false;
    }, OTHER_ANSWERS_MS);
  };
  if (isAsking) channel.postMessage({ question });
}

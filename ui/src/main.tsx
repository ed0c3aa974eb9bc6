import { createRoot } from 'react-dom/client';
import { App } from './App';
import { startTranslations } from './i18n';
import { keyFromFragment, takeKeyFromAddress } from './services/account/session';
import { takeSignInFromAddress } from './services/account/signInLinks';
import { shareSession } from './services/account/tabs';
import { landOnTour } from './services/demo/landing';
import { followDemoRoles, forgetDemoRoles } from './services/demo/roles';
import { createExchange, exchangeUrl } from './services/exchange';
import './styles/tokens.css';
import './styles/base.css';

const isKeyLink = takeKeyFromAddress();
if (isKeyLink) forgetDemoRoles();
takeSignInFromAddress();
window.addEventListener('hashchange', takeSignInFromAddress);
window.addEventListener('hashchange', () => {
  // A link that is pasted into an open tab loads no page by itself.
  if (keyFromFragment(window.location.hash)) window.location.reload();
});
await startTranslations();
const exchange = createExchange(exchangeUrl(window.location));
shareSession(exchange.session);
landOnTour(exchange.venue.store, isKeyLink);
followDemoRoles(exchange);
const stopWaiting = exchange.services.subscribe(({ available }) => {
  if (!available?.identity) return;
  stopWaiting();
  void import('./services/account/idle').then(({ watchIdle }) => watchIdle(exchange));
});
createRoot(document.getElementById('root')!).render(<App exchange={exchange} />);
exchange.start();

import { useStore } from 'zustand';
import { storeKey } from '../../services/account/session';
import { useExchange } from '../../services/context';
import { currentRole, demoRoles, loadDemoRoles, ROLE_SCREENS, type DemoRole } from '../../services/demo/roles';

export type { DemoRole };

export interface DemoRoleChoice {
  /** Null for a visitor who is signed out, or whose key has no role and may not trade. */
  role: DemoRole | null;
  /**
   * Signs in with a role's keys and opens a screen. A visitor who cannot get the keys only opens the screen. Rejects if the
   * demo fails to list its roles. Other keys reload the page, and the promise then never settles.
   *
   * @param address such as `#risk/fund`; by default the role's own screen
   */
  switchTo: (role: DemoRole, address?: string) => Promise<void>;
}

const keysOf = (role: DemoRole) => demoRoles.getState().list.find((keys) => keys.role === role);

/** The role that the visitor plays in the demo, and the way to another. */
export function useDemoRole(): DemoRoleChoice {
  const exchange = useExchange();
  const { session } = exchange;
  const clientId = useStore(session.store, (state) => state.clientId);
  const mayTrade = useStore(session.store, ({ scopes }) => scopes.includes('trade'));
  const role = useStore(demoRoles, (roles) => currentRole(roles, clientId)?.role ?? (mayTrade ? 'trader' : null));

  const switchTo = async (wanted: DemoRole, address: string = ROLE_SCREENS[wanted]) => {
    if (!keysOf(wanted)) await loadDemoRoles(exchange);
    const next = keysOf(wanted);
    if (!next) return window.location.assign(address);
    const current = currentRole(demoRoles.getState(), session.store.getState().clientId);
    demoRoles.setState({ chosen: wanted });
    if (next.client_id === current?.client_id && next.signing_key === current.signing_key) {
      return window.location.assign(address);
    }
    // After a reload, neither the page nor its connection has anything left of the previous keys.
    storeKey({ clientId: next.client_id, secret: next.client_secret });
    window.history.pushState(null, '', address);
    window.location.reload();
    await new Promise(() => {});
  };

  return { role, switchTo };
}

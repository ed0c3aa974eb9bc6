import { createStore } from 'zustand/vanilla';
import type { Exchange } from '../exchange';
import { RpcError } from '../rpc/RpcError';

/** The demo's roles in the order of the menu, each with the address of its screen. */
export const ROLE_SCREENS = {
  trader: '#trade',
  provider: '#provide',
  maker: '#maker',
  broker: '#broker',
  risk: '#risk',
  compliance: '#compliance',
  approver: '#compliance',
  operator: '#operate',
} as const;

export type DemoRole = keyof typeof ROLE_SCREENS;

/** A row of `private/calx.get_demo_roles`. */
export interface RoleKeys {
  role: DemoRole;
  client_id: string;
  client_secret: string;
  /** The operator's key in PEM, if the role signs commands. */
  signing_key?: string | null;
}

interface DemoRoles {
  list: RoleKeys[];
  /** The visitor's last choice. Several roles share one API key, so the key alone does not tell. */
  chosen: DemoRole | null;
}

const STORED_AS = 'calx.demoRoles';
const NO_ROLES: DemoRoles = { list: [], chosen: null };

/** The roles' keys. The tab stores them, because a staff key cannot ask for them again. */
export const demoRoles = createStore<DemoRoles>(() => {
  const stored = sessionStorage.getItem(STORED_AS);
  return stored ? (JSON.parse(stored) as DemoRoles) : NO_ROLES;
});
demoRoles.subscribe((state) => {
  if (state.list.length > 0) sessionStorage.setItem(STORED_AS, JSON.stringify(state));
  else sessionStorage.removeItem(STORED_AS);
});

export const forgetDemoRoles = (): void => demoRoles.setState(NO_ROLES);

/** The role that an API key is playing; undefined for a key that belongs to no role. */
export function currentRole({ list, chosen }: DemoRoles, clientId: string | null): RoleKeys | undefined {
  const fitting = list.filter((keys) => keys.client_id === clientId);
  return fitting.find(({ role }) => role === (chosen ?? 'trader')) ?? fitting.find((keys) => !keys.signing_key);
}

/** Asks the demo for its roles once a pending sign-in has ended. Does nothing unless the key may trade. */
export async function loadDemoRoles({ api, session }: Exchange): Promise<void> {
  while (session.store.getState().status === 'signingIn') {
    await new Promise<void>((resolve) => {
      const unsubscribe = session.store.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  }
  if (!session.store.getState().scopes.includes('trade')) return;
  demoRoles.setState({ list: await api.call<RoleKeys[]>('private/calx.get_demo_roles', {}) });
}

/** Starts a scene of the tour in any role. An officer's key may not, so the trader's key then signs the one request. */
export async function startScene({ api, session }: Exchange, scene: string): Promise<void> {
  const method = 'private/calx.start_demo_scene';
  const trader = demoRoles.getState().list.find(({ role }) => role === 'trader');
  if (!trader || session.store.getState().scopes.includes('trade')) return api.call(method, { scene });
  const response = await fetch(`/api/v2/${method}?scene=${encodeURIComponent(scene)}`, {
    headers: { Authorization: `Basic ${btoa(`${trader.client_id}:${trader.client_secret}`)}` },
  });
  const { error } = (await response.json()) as { error?: { code: number; message: string; data?: unknown } };
  if (error) throw new RpcError(error.code, error.message, error.data);
}

/** Keeps the roles and the chosen role's signing key in step with the session. */
export function followDemoRoles(exchange: Exchange): void {
  const { session, venue, operator } = exchange;
  session.store.subscribe(({ status, clientId, error }, before) => {
    if (!venue.store.getState().hasTour) return;
    if (clientId !== before.clientId) {
      const roles = demoRoles.getState();
      const signingKey = currentRole(roles, clientId)?.signing_key;
      if (signingKey) void operator.open(signingKey);
      else if (currentRole(roles, before.clientId)?.signing_key) operator.forget();
    }
    if (status === before.status) return;
    // A failed sign-in keeps the list, so that the visitor can take another role.
    if (status === 'signedOut' && !error) forgetDemoRoles();
    // A choice of a role asks again, and shows the error then.
    if (status === 'signedIn') loadDemoRoles(exchange).catch(() => {});
  });
}

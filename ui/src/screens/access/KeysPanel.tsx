import { useState } from 'react';
import { useExchange } from '../../services/context';
import { Panel } from '../shared/Panel';
import { Table, type Column } from '../shared/Table';
import { Form, RowButton, ShownOnce, Time } from './parts';
import { useTexts } from './texts';
import { useRows } from './useAction';

interface ApiKey {
  id: string;
  client_secret?: string;
  public_key?: string;
  max_scope: string;
  expires_at?: number;
  created_by?: string;
  ip_whitelist: string[];
}

const DAY_MS = 86_400_000;
const OWN = { list: 'private/list_api_keys', create: 'private/create_api_key', revoke: 'private/remove_api_key' };
const CUSTOMERS = {
  list: 'private/calx.get_account_keys',
  create: 'private/calx.create_account_key',
  revoke: 'private/calx.revoke_account_key',
};

/** The signed-in account's API keys, or a customer's for an operator. */
export function KeysPanel({ accountId }: { accountId?: number }) {
  const texts = useTexts();
  const { api } = useExchange();
  const methods = accountId ? CUSTOMERS : OWN;
  const { rows, run, busy, fault } = useRows<ApiKey>(methods.list, { account_id: accountId });
  const [created, setCreated] = useState<string[]>([]);

  const issue = (method: string, params: object) =>
    run(async () => {
      const key = await api.call<ApiKey>(method, params);
      setCreated(key.client_secret ? [key.id, key.client_secret] : []);
    });
  const create = ({ scope, days, ips, publicKey }: Record<'scope' | 'days' | 'ips' | 'publicKey', string>) =>
    issue(methods.create, {
      account_id: accountId,
      max_scope: scope,
      expires_at: days ? Date.now() + Number(days) * DAY_MS : undefined,
      ip_whitelist: ips.trim() ? ips.split(/[\s,]+/).filter(Boolean) : undefined,
      public_key: publicKey || undefined,
    });
  const revoke = (id: string, cancel: boolean) => run(() => api.call(methods.revoke, { id, cancel }));

  const columns: Column<ApiKey>[] = [
    { key: 'id', head: texts.clientId, start: true, cell: (key) => key.id + (key.public_key ? ' (Ed25519)' : '') },
    { key: 'scope', head: texts.scopes, start: true, cell: (key) => key.max_scope },
    {
      key: 'end',
      head: texts.expires,
      start: true,
      cell: (key) => (key.expires_at ? <Time ms={key.expires_at} /> : texts.never),
    },
    { key: 'ips', head: texts.ips, start: true, cell: (key) => key.ip_whitelist.join(', ') || texts.any },
    { key: 'creator', head: texts.createdBy, start: true, cell: (key) => key.created_by ?? texts.operator },
    {
      key: 'act',
      head: texts.actions,
      sticky: true,
      cell: ({ id, public_key: publicKey }) => (
        <>
          {!accountId && !publicKey && (
            <RowButton
              text={texts.rotate}
              confirm={texts.confirmRevoke}
              onClick={() => issue('private/reset_api_key', { id })}
            />
          )}
          <RowButton text={texts.revoke} confirm={texts.confirmRevoke} onClick={() => revoke(id, false)} />
          <RowButton text={texts.revokeCancel} confirm={texts.confirmCancel} onClick={() => revoke(id, true)} />
        </>
      ),
    },
  ];
  const scopes = {
    'trade:read': texts.read,
    'trade:read_write': texts.trade,
    'trade:read_write wallet:read_write': texts.withdraw,
    'account:read_write trade:read_write wallet:read_write': texts.manage,
    'account:read provider': texts.provide,
  };

  return (
    <Panel title={texts.keys}>
      <Table label={texts.keys} columns={columns} rows={rows} rowKey={(key) => key.id} />
      <Form
        fields={[
          { name: 'scope', label: texts.scopes, options: scopes },
          { name: 'days', label: texts.days, type: 'number', min: 1, max: 36_500, required: false },
          { name: 'ips', label: texts.ipsHint, placeholder: '192.0.2.0/24', required: false },
          { name: 'publicKey', label: texts.publicKey, required: false },
        ]}
        submit={texts.createKey}
        busy={busy}
        onSubmit={create}
      />
      <ShownOnce values={created} />
      {fault}
    </Panel>
  );
}

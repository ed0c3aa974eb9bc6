import { useState } from 'react';
import { Code, Form, Note } from '../../kit';
import { CURRENCIES, toHex } from '../../services/operate/command';
import { RpcError } from '../../services/rpc/RpcError';
import { useSigning, type StepProps } from './SetupForms';

const PARTICIPANT = 2;

interface Outcome {
  state: 'running' | 'unsigned' | 'done' | 'failed';
  message: string;
  commands: { command: string; account_id: number; name?: string; currency?: string; sender_id?: number }[];
}

/** The steps that the venue takes in its folder. This browser signs the request, and any command that the step needs. */
function useFolderStep() {
  const signing = useSigning();
  const { texts, operator, api, microsOf, common } = signing;
  const [isRunning, setRunning] = useState(false);

  const request = async (fields: Record<string, string>) => {
    const hex = toHex(new TextEncoder().encode(JSON.stringify(fields)));
    const params = { request: hex, ...(await operator.prove(`calx operator sets up\n${hex}`)) };
    for (;;) {
      const outcome = await api.call<Outcome>('public/calx.set_up', params);
      if (outcome.state !== 'running') return outcome;
    }
  };
  const sign = (
    { command, account_id: accountId, name, currency, sender_id }: Outcome['commands'][number],
    capital = '',
  ) => {
    if (command === 'OpenAccount') return operator.act(command, { accountId }, name);
    if (command === 'RegisterSender')
      return operator.act(command, { newSenderId: sender_id ?? 0, role: PARTICIPANT, accountId });
    const deposit = { accountId, currency: CURRENCIES.indexOf(currency ?? ''), amountMicros: microsOf(capital) };
    return operator.act('Deposit', deposit);
  };
  /** Resolves to the step's message. */
  const take = async (fields: Record<string, string>) => {
    setRunning(true);
    try {
      let outcome = await request(fields);
      if (outcome.state === 'unsigned') {
        for (const command of outcome.commands) await sign(command, fields.capital);
        outcome = await request(fields);
      }
      if (outcome.state !== 'done') throw new Error(outcome.message || texts.sent);
      return outcome.message;
    } catch (thrown) {
      throw thrown instanceof RpcError && thrown.message === 'forbidden' ? new Error(texts.twoOperators) : thrown;
    } finally {
      setRunning(false);
    }
  };
  const children = isRunning ? <Note>{texts.working}</Note> : common.children;
  return { ...signing, take, common: { ...common, children } };
}

export function NameForm() {
  const { texts, take, common } = useFolderStep();
  const submit = (values: Record<'name' | 'url', string>) => {
    const { host } = new URL(values.url);
    const proceed = () => take({ step: 'name', ...values });
    return host === location.host ? proceed() : Promise.resolve({ review: texts.reviewUrl(host), proceed });
  };
  return (
    <Form
      {...common}
      fields={[
        { name: 'name', label: texts.venueName, maxLength: 80 },
        { name: 'url', label: texts.url, type: 'url', defaultValue: location.origin + location.pathname },
      ]}
      submit={texts.save}
      onSubmit={submit}
    />
  );
}

export function MakerForm() {
  const { texts, format, take, common } = useFolderStep();
  return (
    <Form
      {...common}
      fields={[{ name: 'capital', label: texts.makerCapital, number: 'transfer' }]}
      submit={texts.startMaker}
      onSubmit={({ capital }) =>
        Promise.resolve({
          review: texts.reviewMaker(format.money(Number(capital))),
          proceed: () => take({ step: 'maker', capital }),
        })
      }
    />
  );
}

export function MailForm({ onResult }: StepProps) {
  const { texts, take, common } = useFolderStep();
  return (
    <Form
      {...common}
      fields={[
        { name: 'server', label: texts.server, placeholder: 'smtp.example.com:587' },
        { name: 'security', label: texts.security, options: texts.securities },
        { name: 'username', label: texts.username, required: false },
        { name: 'password', label: texts.password, type: 'password', required: false, autoComplete: 'new-password' },
        { name: 'from', label: texts.from, type: 'email' },
        { name: 'to', label: texts.to, type: 'email' },
      ]}
      submit={texts.sendMail}
      onSubmit={(values) => take({ step: 'mail', ...values }).then(() => onResult(texts.mailSent(values.to)))}
    />
  );
}

export function ProviderForm() {
  const { texts, take, common } = useFolderStep();
  return (
    <Form
      {...common}
      fields={[
        { name: 'cores', label: texts.cores, hint: texts.coresHint, number: 'whole', required: false, defaultValue: 1 },
        { name: 'price', label: texts.hourPrice, number: 'decimal' },
        { name: 'outbound', label: texts.outbound, hint: texts.outboundHint, options: texts.outboundAnswers },
      ]}
      submit={texts.rentOut}
      onSubmit={(values) =>
        Promise.resolve({ review: texts.reviewProvider, proceed: () => take({ step: 'provider', ...values }) })
      }
    />
  );
}

export function BackupForm({ onResult }: StepProps) {
  const { texts, take, common } = useFolderStep();
  const submit = async () => {
    const file = await take({ step: 'backup' });
    onResult(
      <>
        {texts.backedUp}
        <Code>{file}</Code>
      </>,
    );
  };
  return <Form {...common} submit={texts.backUp} onSubmit={submit} />;
}

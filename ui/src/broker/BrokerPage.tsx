import { useEffect, useMemo, useState, type FormEvent } from 'react';
import { useStore } from 'zustand';
import { Button } from '../kit/Button';
import { Field } from '../kit/Field';
import { Page, Stack } from '../kit/Page';
import { TopBar } from '../maker/TopBar';
import { settings } from '../services/settings/settings';
import { directClient } from './api';
import css from './broker.module.css';
import { DeskView } from './DeskView';
import { TEXTS, type Texts } from './texts';

const STORED = 'calx.broker.key';

/** A link's key moves into this tab's storage, out of the address bar and the history. */
function initialKey(): string {
  const linked = new URLSearchParams(location.hash.slice(1)).get('key');
  if (linked) {
    sessionStorage.setItem(STORED, linked);
    history.replaceState(null, '', location.pathname);
  }
  return sessionStorage.getItem(STORED) ?? '';
}

export function BrokerPage() {
  const [apiKey, setApiKey] = useState(initialKey);
  const texts = TEXTS[useStore(settings, ({ language }) => language)];
  const broker = useMemo(() => directClient(apiKey), [apiKey]);
  useEffect(() => sessionStorage.setItem(STORED, apiKey), [apiKey]);
  return (
    <div className={css.page}>
      <TopBar title={texts.title}>{apiKey && <Button onClick={() => setApiKey('')}>{texts.signOut}</Button>}</TopBar>
      {apiKey ? <DeskView broker={broker} texts={texts} /> : <SignIn texts={texts} onKey={setApiKey} />}
    </div>
  );
}

function SignIn({ texts, onKey }: { texts: Texts; onKey: (key: string) => void }) {
  const [name, setName] = useState('');
  const [secret, setSecret] = useState('');
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onKey(`${name}:${secret}`);
  };
  return (
    <Page narrow title={texts.signIn} lead={texts.signInLead}>
      <form onSubmit={submit}>
        <Stack>
          <Field name="name" label={texts.name} autoComplete="username" value={name} onChange={setName} />
          <Field
            name="secret"
            label={texts.secret}
            type="password"
            autoComplete="current-password"
            value={secret}
            onChange={setSecret}
          />
          <Button primary type="submit">
            {texts.signIn}
          </Button>
        </Stack>
      </form>
    </Page>
  );
}

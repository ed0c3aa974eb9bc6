import { useEffect, useState, type FormEvent } from 'react';
import { useStore } from 'zustand';
import { Button } from '../kit/Button';
import { Field } from '../kit/Field';
import { Page, Stack } from '../kit/Page';
import { TopBar } from '../maker/TopBar';
import { Empty } from '../screens/shared/Empty';
import { settings } from '../services/settings/settings';
import { pathOf, usePolled, type Desk, type Detail, type Order } from './api';
import css from './broker.module.css';
import { BookPanel, CreditPanel, PositionsPanel, RoutesPanel } from './DeskPanels';
import { OrderPanels, OrdersPanel } from './OrderPanels';
import { TEXTS, type Texts } from './texts';
import { Ticket } from './Ticket';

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
  useEffect(() => sessionStorage.setItem(STORED, apiKey), [apiKey]);
  return (
    <div className={css.page}>
      <TopBar title={texts.title}>{apiKey && <Button onClick={() => setApiKey('')}>{texts.signOut}</Button>}</TopBar>
      {apiKey ? <DeskView apiKey={apiKey} texts={texts} /> : <SignIn texts={texts} onKey={setApiKey} />}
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

function DeskView({ apiKey, texts }: { apiKey: string; texts: Texts }) {
  const { value: desk, error } = usePolled<Desk>(apiKey, 'desk');
  const [instrument, setInstrument] = useState('');
  const [chosen, setChosen] = useState<Order>();
  const shown = chosen ?? desk?.orders[0];
  const detail = usePolled<Detail>(apiKey, shown ? pathOf(shown) : null).value;
  const book = desk?.books.find((each) => each.instrument === instrument) ?? desk?.books[0];
  return (
    <>
      {error && (
        <p role="alert" className={css.failure}>
          {error}
        </p>
      )}
      {desk && !book && <Empty>{texts.noInstruments}</Empty>}
      {desk && book && (
        <main className={css.desk}>
          <div>
            <Ticket
              {...{ apiKey, texts, desk }}
              instrument={book.instrument}
              onInstrument={setInstrument}
              onSent={setChosen}
            />
            <BookPanel texts={texts} book={book} />
          </div>
          <div>
            <OrderPanels texts={texts} detail={detail} />
          </div>
          <div>
            <OrdersPanel {...{ apiKey, texts, shown }} orders={desk.orders} onChoose={setChosen} />
            {desk.routes.length > 0 && <RoutesPanel texts={texts} desk={desk} instrument={book.instrument} />}
            <CreditPanel texts={texts} accounts={desk.accounts} />
            <PositionsPanel texts={texts} desk={desk} />
          </div>
        </main>
      )}
    </>
  );
}

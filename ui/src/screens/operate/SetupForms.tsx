import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { Code, Form, LinkButton, Note, usePolled } from '../../kit';
import { useExchange } from '../../services/context';
import { CURRENCIES } from '../../services/operate/command';
import { parseListings, type ListedProduct } from '../../services/operate/listing';
import { useSetupTexts } from './setupTexts';
import { CONSOLE_PAUSE_MS } from './useReadiness';

const DAY_MS = 86_400_000;
const MICROS = 1_000_000;
const PRELIMINARY = 0;

const choices = (values: string[]) => Object.fromEntries(values.map((value) => [value, value]));

export interface StepProps {
  /** Shows something that must outlast the form, which goes once its step is done. */
  onResult: (result: ReactNode) => void;
}

/** What every step's form needs. */
export function useSigning() {
  const texts = useSetupTexts();
  const { operator, api } = useExchange();
  const signs = useStore(operator.store, (state) => state.operator?.role === 'operator');
  const microsOf = (text: string) => {
    const micros = Math.round(Number(text) * MICROS);
    if (!(micros > 0)) throw new Error(texts.notPositive);
    return micros;
  };
  const common = { disabled: !signs, children: !signs && <Note>{texts.needsKey}</Note> };
  return { texts, format: useFormat(), operator, api, signs, microsOf, common };
}

const useProducts = () => parseListings(usePolled('private/calx.get_listings', {}, CONSOLE_PAUSE_MS).value).products;

/** Those of listed products come first. */
function useCurrencies(): string[] {
  const products = [...useProducts()].sort((one, other) => other.months.length - one.months.length);
  return [...new Set(products.map(({ currency }) => currency))];
}

/** Signs a product's first fixing. Later ones go through the command line, which compares them with recent ones. */
export function FirstPriceForm() {
  const { texts, format, operator, microsOf, common } = useSigning();
  const unlisted = useProducts().filter(({ months }) => months.length === 0);
  const review = ({ code, price }: Record<'code' | 'price', string>) => {
    const { id, currency, businessDate } = unlisted.find((product) => product.code === code) as ListedProduct;
    const fixing = { productId: id, day: Date.parse(businessDate) / DAY_MS, priceMicros: microsOf(price) };
    return Promise.resolve({
      review: texts.reviewPrice(code, `${format.decimal(Number(price), 4)} ${currency}`, businessDate),
      proceed: () => operator.act('PublishFixing', { ...fixing, contributors: 1, status: PRELIMINARY }),
    });
  };
  if (unlisted.length === 0) return null;
  return (
    <Form
      {...common}
      fields={[
        { name: 'code', label: texts.product, options: choices(unlisted.map(({ code }) => code)) },
        { name: 'price', label: texts.price, number: 'decimal' },
      ]}
      submit={texts.publish}
      done={texts.sent}
      onSubmit={review}
    />
  );
}

export function CapitalForm() {
  const { texts, format, operator, microsOf, common } = useSigning();
  const review = ({ currency, amount }: Record<'currency' | 'amount', string>) => {
    const values = { currency: CURRENCIES.indexOf(currency), capitalMicros: microsOf(amount) };
    return Promise.resolve({
      review: texts.reviewCapital(`${format.money(Number(amount))} ${currency}`),
      proceed: () => operator.act('SetHouseCapital', values),
    });
  };
  const currencies = useCurrencies();
  if (currencies.length === 0) return null;
  return (
    <Form
      {...common}
      fields={[
        { name: 'currency', label: texts.currency, options: choices(currencies) },
        { name: 'amount', label: texts.amount, number: 'transfer' },
      ]}
      submit={texts.setCapital}
      done={texts.sent}
      onSubmit={review}
    />
  );
}

/** Opens an account, books its deposit and invites its admin. A repeat finds the same account, and books nothing twice. */
export function CustomerForm({ onResult }: StepProps) {
  const { texts, format, operator, api, microsOf, common } = useSigning();
  const currencies = useCurrencies();
  type Values = Record<'name' | 'username' | 'amount' | 'currency' | 'reference', string>;
  const open = async ({ name, username, currency, reference }: Values, amountMicros: number) => {
    const { account_id } = await api.call<{ account_id: number }>('private/identity.open_account', { name });
    const deposit = { accountId: account_id, currency: CURRENCIES.indexOf(currency), amountMicros };
    await operator.act('BookDeposit', { ...deposit, bookingDay: Math.floor(Date.now() / DAY_MS) }, reference.trim());
    const invitation = { username, role: 'admin', account_id };
    const { token } = await api.call<{ token: string }>('private/identity.invite', invitation);
    onResult(
      <>
        {texts.invited(username)}
        <Code>{`${location.origin}${location.pathname}#invite=${token}`}</Code>
        <div>
          <LinkButton href={`#operate/customers/${account_id}`}>{texts.customer}</LinkButton>
        </div>
      </>,
    );
  };
  const review = (values: Values) => {
    const amountMicros = microsOf(values.amount);
    return Promise.resolve({
      review: texts.reviewCustomer(values.name, `${format.money(Number(values.amount))} ${values.currency}`),
      proceed: () => open(values, amountMicros),
    });
  };
  if (currencies.length === 0) return null;
  return (
    <Form
      {...common}
      fields={[
        { name: 'name', label: texts.customerName, maxLength: 140 },
        { name: 'username', label: texts.customerUser, maxLength: 140 },
        { name: 'amount', label: texts.deposit, number: 'transfer' },
        { name: 'currency', label: texts.currency, options: choices(currencies) },
        { name: 'reference', label: texts.reference, maxLength: 64 },
      ]}
      submit={texts.openAccount}
      onSubmit={review}
    />
  );
}

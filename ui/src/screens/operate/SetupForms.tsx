import { useStore } from 'zustand';
import { useFormat } from '../../format/useFormat';
import { Form, Note, usePolled } from '../../kit';
import { useExchange } from '../../services/context';
import { CURRENCIES } from '../../services/operate/command';
import { parseListings, type ListedProduct } from '../../services/operate/listing';
import { useSetupTexts } from './setupTexts';
import { CONSOLE_PAUSE_MS } from './useReadiness';

const DAY_MS = 86_400_000;
const MICROS = 1_000_000;
const PRELIMINARY = 0;

const choices = (values: string[]) => Object.fromEntries(values.map((value) => [value, value]));

function useSigning() {
  const texts = useSetupTexts();
  const { operator } = useExchange();
  const signs = useStore(operator.store, (state) => state.operator?.role === 'operator');
  const { products } = parseListings(usePolled('private/calx.get_listings', {}, CONSOLE_PAUSE_MS).value);
  const microsOf = (text: string) => {
    const micros = Math.round(Number(text) * MICROS);
    if (!(micros > 0)) throw new Error(texts.notPositive);
    return micros;
  };
  const common = { disabled: !signs, done: texts.sent, children: !signs && <Note>{texts.needsKey}</Note> };
  return { texts, format: useFormat(), operator, products, microsOf, common };
}

/** Signs a product's first fixing. Later ones go through the command line, which compares them with recent ones. */
export function FirstPriceForm() {
  const { texts, format, operator, products, microsOf, common } = useSigning();
  const unlisted = products.filter(({ months }) => months.length === 0);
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
      onSubmit={review}
    />
  );
}

export function CapitalForm() {
  const { texts, format, operator, products, microsOf, common } = useSigning();
  const review = ({ currency, amount }: Record<'currency' | 'amount', string>) => {
    const values = { currency: CURRENCIES.indexOf(currency), capitalMicros: microsOf(amount) };
    return Promise.resolve({
      review: texts.reviewCapital(`${format.money(Number(amount))} ${currency}`),
      proceed: () => operator.act('SetHouseCapital', values),
    });
  };
  const currencies = CURRENCIES.filter((code) => products.some(({ currency }) => currency === code));
  if (currencies.length === 0) return null;
  return (
    <Form
      {...common}
      fields={[
        { name: 'currency', label: texts.currency, options: choices(currencies) },
        { name: 'amount', label: texts.amount, number: 'transfer' },
      ]}
      submit={texts.setCapital}
      onSubmit={review}
    />
  );
}

import { useTranslation } from 'react-i18next';
import { BalancePanel } from '../../screens/balance/BalancePanel';
import { Blotter } from '../../screens/blotter/Blotter';
import { BookPanel } from '../../screens/book/BookPanel';
import { useNextContract } from '../../screens/desk/useNextContract';
import { useFillNotices } from '../../screens/notices/useFillNotices';
import OptionChain from '../../screens/options/OptionChain';
import { Empty } from '../../screens/shared/Empty';
import { Panel } from '../../screens/shared/Panel';
import { Segmented } from '../../screens/shared/Segmented';
import { Veil } from '../../screens/shared/Veil';
import { InstrumentStrip } from '../../screens/summary/InstrumentStrip';
import { TicketPanel } from '../../screens/ticket/TicketPanel';
import { useSelectedInstrument } from '../../services/context';
import { useTranslated } from '../section';
import css from './options.module.css';
import { useOptionChoice } from './useOptionChoice';

const TEXTS = {
  en: {
    product: 'Product',
    hint: 'A call pays above its strike, and a put below. Click an ask to buy or a bid to sell, then send the ticket.',
    none: 'This venue lists no options yet.',
    futures: 'Trade futures',
  },
  zh: {
    product: '品种',
    hint: '认购期权在价格高于行权价时获得赔付，认沽期权则相反。点击卖价买入，点击买价卖出，然后提交委托。',
    none: '本交易所尚未挂牌期权。',
    futures: '交易期货',
  },
};

/** The option chain, with the book and the ticket of the chosen option. */
export function OptionsView() {
  const { t } = useTranslation();
  const texts = useTranslated(TEXTS);
  const instrument = useSelectedInstrument();
  const { products, chooseProduct } = useOptionChoice();
  useNextContract();
  useFillNotices();
  if (products?.length === 0) {
    return (
      <main id="main" className={css.empty}>
        <Empty>
          {texts.none} <a href="#trade">{texts.futures}</a>
        </Empty>
      </main>
    );
  }
  if (!products || instrument?.kind !== 'option') {
    return (
      <main id="main" className={css.empty} aria-busy>
        <Empty>{t('options.loading')}</Empty>
      </main>
    );
  }
  const choices = products.map((value) => ({ value, text: value }));
  const picker = (
    <Segmented label={texts.product} value={instrument.product} options={choices} onChange={chooseProduct} />
  );
  return (
    <main className={css.grid}>
      <div className={css.summary}>
        <InstrumentStrip />
      </div>
      <Panel title={t('options.title')} className={css.chain} actions={picker}>
        <p className={css.hint}>{texts.hint}</p>
        <OptionChain key={instrument.product} instrument={instrument} />
        <Veil />
      </Panel>
      <div className={css.book}>
        <BookPanel />
      </div>
      <div className={css.side}>
        <TicketPanel />
        <BalancePanel />
      </div>
      <div className={css.blotter}>
        <Blotter />
      </div>
    </main>
  );
}

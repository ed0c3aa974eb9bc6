import { useMemo } from 'react';
import css from '../../broker/broker.module.css';
import { DeskView } from '../../broker/DeskView';
import { TEXTS } from '../../broker/texts';
import { Empty } from '../../screens/shared/Empty';
import { useExchange } from '../../services/context';
import { useTranslated } from '../section';
import { useVisitor } from '../useVisitor';
import { relayedClient } from './relayedClient';

/** The desk of the demo's broker, as its operator sees it. */
export function DemoBroker() {
  const texts = useTranslated(TEXTS);
  const { api } = useExchange();
  const { hasTour } = useVisitor();
  const broker = useMemo(() => relayedClient(api, texts.starting), [api, texts]);
  if (!hasTour) {
    return (
      <main id="main">
        <Empty>{texts.onlyInDemo}</Empty>
      </main>
    );
  }
  return (
    <>
      <p className={css.lead}>{texts.demo}</p>
      <DeskView broker={broker} texts={texts} />
    </>
  );
}

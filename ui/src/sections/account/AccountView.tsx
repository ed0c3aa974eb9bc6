import { useStore } from 'zustand';
import { Badge, Body, Columns, LinkButton, Page, Panel, Row, usePolled } from '../../kit';
import { useExchange } from '../../services/context';
import { PayIn } from '../billing/PayIn';
import { useCredit } from '../card/credit';
import { useCardTexts } from '../card/texts';
import { useVisitor } from '../useVisitor';
import { OrphansPanel } from './OrphansPanel';
import { PeoplePanel } from './PeoplePanel';
import { TeamsPanel } from './TeamsPanel';
import { useAccountTexts } from './texts';

/** What a new customer does next, how to pay in, and the account's people. */
export function AccountView() {
  return (
    <Page title={useAccountTexts().title}>
      <OrphansPanel />
      <TeamsPanel />
      <Columns>
        <Steps />
        <PayIn />
      </Columns>

      <PeoplePanel />
    </Page>
  );
}

function Steps() {
  const texts = useAccountTexts();
  const { services, roles } = useVisitor();
  const hasCash = useStore(useExchange().account.store, ({ balances }) => balances.some(({ equity }) => !!equity));
  const cardTexts = useCardTexts();
  const card = useCredit().value;
  const isFunded = hasCash || (!!card && card.credit + card.held > 0);
  const mayTrade = roles.includes('trade');
  const isSupervised = services?.supervision !== undefined;
  const standing = usePolled<{ status: string }>('private/supervision.get_standing', isSupervised ? {} : null);
  const isActive = !isSupervised || standing.value?.status === 'active';
  const done = <Badge tone="good">{texts.done}</Badge>;
  return (
    <Panel title={texts.start}>
      <Body>
        <p>
          {isActive ? texts.verified : standing.value ? texts.unverified : standing.error}{' '}
          {isActive ? done : roles.includes('manage') && <a href="#standing/verification">{texts.apply}</a>}
        </p>
        <p>
          {isFunded ? texts.funded : card?.enabled ? texts.unfundedWithCards : texts.unfunded}{' '}
          {isFunded ? done : card?.enabled && mayTrade && <a href="#card">{cardTexts.payByCard}</a>}
        </p>
        <Row>
          {texts.use}
          {services?.grid !== undefined && <LinkButton href="#compute">{texts.rent}</LinkButton>}
          {mayTrade && <LinkButton href="#hedge">{texts.hedge}</LinkButton>}
          {mayTrade && <LinkButton href="#trade">{texts.trade}</LinkButton>}
        </Row>
      </Body>
    </Panel>
  );
}

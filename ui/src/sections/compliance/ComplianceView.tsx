import { useState } from 'react';
import { Segmented } from '../../screens/shared/Segmented';
import { useVisitor } from '../useVisitor';
import { CasesTab } from './CasesTab';
import css from './compliance.module.css';
import { CustomersTab } from './CustomersTab';
import { DisputesTab } from './DisputesTab';
import { OrdersTab } from './OrderReplay';
import { RulesTab } from './RulesTab';
import { useTexts } from './texts';

const TABS = { cases: CasesTab, orders: OrdersTab, rules: RulesTab, customers: CustomersTab, disputes: DisputesTab };
type TabName = keyof typeof TABS;

export function ComplianceView() {
  const texts = useTexts();
  const decides = useVisitor().roles.includes('compliance');
  const [name, setName] = useState<TabName>('cases');
  const Tab = TABS[name];
  const options = (Object.keys(TABS) as TabName[]).map((value) => ({ value, text: texts[value] }));
  return (
    <main className={css.main}>
      <div className={css.row}>
        <Segmented label={texts.view} value={name} options={options} onChange={setName} />
        {!decides && <span className="muted">{texts.readOnly}</span>}
      </div>
      <div className={css.columns} data-tab={name}>
        <Tab decides={decides} />
      </div>
    </main>
  );
}

import * as Menu from '@radix-ui/react-dropdown-menu';
import { useStore } from 'zustand';
import { useTranslated } from '../../sections/section';
import { useVisitor } from '../../sections/useVisitor';
import { demoRoles, ROLE_SCREENS, type DemoRole } from '../../services/demo/roles';
import { useAct } from '../blotter/useAct';
import { useDemoRole } from '../shared/useDemoRole';
import css from './menu.module.css';
import { GAP_PX } from './Menus';

const TEXTS = {
  en: {
    role: 'Role',
    choose: 'Choose',
    trader: { name: 'Trader', about: 'Trades futures and options, and rents GPUs.' },
    provider: { name: 'Provider', about: 'Rents out machines.' },
    maker: { name: 'Market maker', about: 'Quotes options and hedges them.' },
    broker: { name: 'Broker', about: 'Works clients’ orders over several venues.' },
    risk: { name: 'Risk officer', about: 'Watches margin, stress and the default fund.' },
    compliance: { name: 'Compliance officer', about: 'Investigates market abuse.' },
    approver: { name: 'Second officer', about: 'Approves the first officer’s sanctions.' },
    operator: { name: 'Operator', about: 'Runs the venue.' },
  },
  zh: {
    role: '角色',
    choose: '请选择',
    trader: { name: '交易者', about: '买卖期货和期权，租用 GPU。' },
    provider: { name: '供应商', about: '出租机器。' },
    maker: { name: '做市商', about: '为期权报价并套保。' },
    broker: { name: '经纪商', about: '在多个交易所执行客户的委托。' },
    risk: { name: '风控专员', about: '监控保证金、压力测试和违约基金。' },
    compliance: { name: '合规专员', about: '调查市场操纵。' },
    approver: { name: '复核专员', about: '批准合规专员提出的处理。' },
    operator: { name: '运营方', about: '运营交易所。' },
  },
};

const ROLES = Object.keys(ROLE_SCREENS) as DemoRole[];

/** Switches between the demo's roles. */
export default function RoleMenu() {
  const texts = useTranslated(TEXTS);
  const act = useAct();
  const { role, switchTo } = useDemoRole();
  const mayLoad = useVisitor().roles.includes('trade');
  const known = useStore(demoRoles, ({ list }) => list).map((keys) => keys.role);
  const offered = ROLES.filter((each) => (known.length > 0 ? known.includes(each) : mayLoad));
  if (offered.length === 0) return null;
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger className={css.role} data-testid="role" data-role={role}>
        <small>{texts.role}</small> <span>{role ? texts[role].name : texts.choose}</span>
      </Menu.Trigger>
      <Menu.Content className={css.menu} align="end" sideOffset={GAP_PX} collisionPadding={GAP_PX}>
        {offered.map((each) => (
          <Menu.Item
            key={each}
            aria-current={each === role || undefined}
            data-testid={`role-${each}`}
            onSelect={() => act(switchTo(each))}
          >
            {texts[each].name}
            <small> {texts[each].about}</small>
          </Menu.Item>
        ))}
      </Menu.Content>
    </Menu.Root>
  );
}

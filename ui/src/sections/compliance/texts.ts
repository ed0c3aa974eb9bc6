import { useTranslated } from '../section';

const en = {
  cases: 'Cases', orders: 'Orders', rules: 'Rules', customers: 'Customers', disputes: 'Disputes', view: 'View',
  readOnly: 'Read-only, for your jurisdictions',
  case: 'Case', group: 'Control group', accounts: 'Accounts', account: 'Account', state: 'State',
  noCases: 'No rule has alerted.', pick: 'Choose an order of an alert to replay the book.',
  note: 'Note or reason', addNote: 'Add note', propose: 'Propose', approve: 'Approve', action: 'Action',
  proposedBy: 'proposed by', secondPerson: 'A second officer must approve.', export: 'Export with proofs',
  order: 'Order', event: 'Event', price: 'Price', lots: 'Lots', own: 'Of the group',
  anomalies: 'Unusual today', score: 'Score', reason: 'Reason', marketAlerts: 'Market alerts',
  name: 'Name', expression: 'Condition in CEL', days: 'Days', tryRule: 'Try on past days', arm: 'Arm', disarm: 'Disarm',
  wouldAlert: 'Alerts that it would have raised',
  due: 'Due (UTC)', overdue: 'overdue', remedy: 'Remedy', evidence: 'Evidence', none: 'None.',
  open: 'Open', proposed: 'Proposed', decided: 'Decided',
  dismiss: 'Dismiss', warn: 'Warn', restrict: 'Restrict', suspend: 'Suspend', refer: 'Refer',
  submitted: 'Submitted', needs_information: 'Needs information', approved: 'Approved', rejected: 'Rejected',
  answered: 'Answered', mediated: 'Mediated', closed: 'Closed', filed: 'Opened',
};

const zh: typeof en = {
  cases: '案件', orders: '订单', rules: '规则', customers: '客户', disputes: '争议', view: '视图',
  readOnly: '只读，仅限您的辖区',
  case: '案件', group: '实际控制关系组', accounts: '账户', account: '账户', state: '状态',
  noCases: '尚无规则报警。', pick: '选择报警中的订单以回放订单簿。',
  note: '备注或理由', addNote: '添加备注', propose: '提议', approve: '批准', action: '措施',
  proposedBy: '提议人', secondPerson: '须由另一名合规人员批准。', export: '导出（含证明）',
  order: '订单', event: '事件', price: '价格', lots: '手数', own: '其中本组',
  anomalies: '今日异常', score: '评分', reason: '原因', marketAlerts: '市场预警',
  name: '名称', expression: 'CEL 条件', days: '天数', tryRule: '用历史数据试算', arm: '启用', disarm: '停用',
  wouldAlert: '将触发的报警数',
  due: '期限 (UTC)', overdue: '已逾期', remedy: '补救措施', evidence: '证据', none: '无。',
  open: '处理中', proposed: '待批准', decided: '已决定',
  dismiss: '撤销', warn: '警告', restrict: '限制开仓', suspend: '暂停交易', refer: '移送监管',
  submitted: '已提交', needs_information: '需补充材料', approved: '已通过', rejected: '已拒绝',
  answered: '已答复', mediated: '已调解', closed: '已结案', filed: '已受理',
};

export const useTexts = () => useTranslated({ en, zh });

import { PURPOSES } from '../../sections/finance/purposeTexts';
import { useTranslated } from '../../sections/section';

/** The names of entry types, pockets and purposes, by their words in the API. */
export const NAMES: typeof PURPOSES = {
  ...PURPOSES,

  // Types of entry
  opening: { en: 'Opening balance', zh: '期初余额' },
  adjustment: { en: 'Adjustment by the operator', zh: '运营方调整' },
  recovery: { en: 'Correction after a loss of data', zh: '数据丢失后的更正' },
  recovered: { en: 'Payment', zh: '付款' },
  deal: { en: 'Funds', zh: '资金' },
  rent_hold: { en: 'Rent held', zh: '冻结租金' },
  order_hold: { en: 'Order value held', zh: '冻结委托金额' },
  bond_hold: { en: 'Bond held', zh: '冻结履约保证金' },
  contract_hold: { en: 'Held for the contract', zh: '冻结合同款项' },
  funding: { en: 'Funding', zh: '资金划入' },
  release: { en: 'Release', zh: '解冻' },
  usage: { en: 'Usage', zh: '用量结算' },
  correction: { en: 'Correction', zh: '用量更正' },
  availability_credit: { en: 'Availability credit', zh: '可用性补偿' },
  maintenance_credit: { en: 'Maintenance credit', zh: '维护补偿' },
  release_fee: { en: 'Release fee', zh: '提前释放费' },
  fee_refund: { en: 'Fee refund', zh: '费用退还' },
  damages: { en: 'Damages', zh: '损害赔偿' },
  close_out: { en: 'Close-out', zh: '终止结算' },
  close_out_correction: { en: 'Close-out correction', zh: '终止结算更正' },
  deposit_payout: { en: 'Payout from the deposit', zh: '押金赔付' },
  index_adjustment: { en: 'Index adjustment', zh: '指数差额调整' },
  green_purchase: { en: 'Certificates or carbon credits', zh: '购买绿证或碳信用' },
  debt_payment: { en: 'Debt payment', zh: '清偿欠款' },
  storage: { en: 'Stored files', zh: '文件存储' },
  outage_usage: { en: 'Usage during an outage', zh: '停机期间的用量' },
  hold: { en: 'Hold', zh: '冻结' },
  payment: { en: 'Payment', zh: '付款' },
  deposit: { en: 'Deposit', zh: '存入' },
  loan_draw: { en: 'Loan draw', zh: '贷款支用' },
  hedge_draw: { en: 'Hedge line draw', zh: '套保授信支用' },
  instalment: { en: 'Instalment due', zh: '分期应还' },
  loan_interest: { en: 'Interest due', zh: '应付利息' },
  loan_payment: { en: 'Loan payment', zh: '还款' },
  receivable_sale: { en: 'Sale of a receivable', zh: '应收款转让' },
  policy_start: { en: 'Start of the policy', zh: '保单生效' },
  policy_claim: { en: 'Policy claim', zh: '保单赔付' },
  swap_settlement: { en: 'Swap settlement', zh: '互换结算' },
  unit_sale: { en: 'Sale of units', zh: '份额转让' },
  unit_creation: { en: 'Creation of units', zh: '份额申购' },
  unit_redemption: { en: 'Redemption of units', zh: '份额赎回' },
  fund_fee: { en: 'Management fee', zh: '管理费' },
  fund_payout: { en: 'Fund payout', zh: '基金付款' },
  pool_payout: { en: 'Pool payout', zh: '资产池分配' },
  lending_income: { en: 'Lending income', zh: '出借收益' },
  currency_exchange: { en: 'Currency exchange', zh: '换汇' },

  // Pockets
  cash: { en: 'Available funds', zh: '可用资金' },
  owed: { en: 'Debts', zh: '欠款' },
  rent: { en: 'Rent', zh: '租金' },
  cover: { en: 'Resale cover', zh: '转售差额' },
  security: { en: 'Security', zh: '担保金' },
  guarantee: { en: 'Guarantee', zh: '第三方担保' },
  bond: { en: 'Bond', zh: '履约保证金' },
  transit: { en: 'In transit', zh: '在途' },
  incoming: { en: 'Incoming', zh: '待入账' },
  undrawn: { en: 'Undrawn', zh: '未支用' },
  reserve: { en: 'Reserve', zh: '准备金' },
  swept: { en: 'Swept cash', zh: '归集资金' },
  holder_deposit: { en: 'Holder’s deposit', zh: '持有方押金' },
  counterparty_deposit: { en: 'Counterparty’s deposit', zh: '对手方押金' },
  collected: { en: 'Collected', zh: '已收款' },
  price: { en: 'Price', zh: '价款' },
  offered: { en: 'Offered', zh: '报价金额' },
  amount: { en: 'Amount', zh: '金额' },

  // Purposes of legs
  commission: { en: 'Commission', zh: '佣金' },
  tax: { en: 'Tax', zh: '税款' },
  credit: { en: 'Credit', zh: '补偿' },
  sold_rent: { en: 'Sold rent', zh: '已转让租金' },
  certificates: { en: 'Certificates', zh: '绿证' },
  carbon_credits: { en: 'Carbon credits', zh: '碳信用' },
  titles: { en: 'Pledged titles', zh: '质押产权' },
  set_off: { en: 'Set-off', zh: '抵销' },
  outage: { en: 'Hours during an outage', zh: '停机期间的时长' },
  debt: { en: 'Debt', zh: '欠款' },
  daily_interest: { en: 'Daily interest', zh: '按日利息' },
  running_interest: { en: 'Accrued interest', zh: '应计利息' },
  withdrawal: { en: 'Withdrawal', zh: '出金' },
  lock: { en: 'Lock', zh: '锁定' },
};

const en = {
  none: 'This deal has moved none of your money.',
  others: 'Other parties',
  lost: { open: 'lost, undecided', booked: 'lost, booked', reversed: 'lost, reversed', dismissed: 'lost, dismissed' },
  held: (pocket: string) => `${pocket} (held)`,
  youOwe: 'You owe',
  owedToYou: 'Owed to you',
  account: 'Account',
  newest: 'Newest',
  older: 'Older',
};

const zh: typeof en = {
  none: '这笔交易尚未涉及您的资金。',
  others: '其他方',
  lost: { open: '已丢失，待处理', booked: '已丢失，已补记', reversed: '已丢失，已冲正', dismissed: '已丢失，已关闭' },
  held: (pocket) => `${pocket}（冻结）`,
  youOwe: '应付',
  owedToYou: '应收',
  account: '账户',
  newest: '最新',
  older: '更早',
};

/** Returns the journal's texts, and what names a word of the API. Numbered pockets, such as `cover_1`, share one name. */
export function useEntryTexts() {
  const language = useTranslated<'en' | 'zh'>({ en: 'en', zh: 'zh' });
  return {
    texts: { en, zh }[language],
    name: (word: string) => NAMES[word.replace(/_\d+$/, '')]?.[language] ?? word,
  };
}

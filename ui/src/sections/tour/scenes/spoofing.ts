export default {
  en: {
    surveillance: 'A simulated trader is spoofing. Waiting for surveillance to notice.',
    shown:
      'A simulated trader offers {lots} lots of {instrument} that it does not mean to sell. All others together offer {others}.',
    traded: 'It buys {lots} lot at {price:price}, and at once cancels its {orders} offers.',
    alert:
      'Surveillance raises an alert about account {account}, with {orders} orders as evidence. Open case {case} as the compliance officer. Nobody is restricted until two officers agree.',
    stopped:
      'The venue rejects the orders of account {account}, because officers sanctioned it in case {case}. Dismiss that case to let it trade again.',
  },
  zh: {
    surveillance: '模拟交易者正在虚假申报，等待监察系统发现。',
    shown: '模拟交易者挂出 {lots} 手 {instrument} 卖单，却无意卖出。其他人的卖单合计 {others} 手。',
    traded: '它以 {price:price} 买入 {lots} 手，随即撤销 {orders} 笔卖单。',
    alert:
      '监察系统对账户 {account} 发出警报，以 {orders} 笔委托为证据。请以合规专员身份打开案件 {case}。须两名合规专员同意，才会限制账户。',
    stopped: '账户 {account} 已在案件 {case} 中受到处罚，交易所拒绝了它的委托。撤销该案件后它才能再次交易。',
  },
};

export default {
  en: {
    venues: 'Waiting until both venues quote.',
    buy: 'The simulated client {client} asks the broker to buy {lots} lots of {instrument}.',
    sell: 'The simulated client {client} asks the broker to sell {lots} lots of {instrument}.',
    fills: 'Waiting for the venues’ fills.',
    filled: 'The venue “{venue}” fills {lots} lots at an average of {price:price}.',
    too_thin: 'Alone, “{venue}” could have filled only {lots} lots.',
    compared:
      'By the books at that moment, the order came to {single:money} after fees at “{venue}” alone, and to {split:money} when split. That is {saving:money} better.',
  },
  zh: {
    venues: '正在等待两家交易所都有报价。',
    buy: '模拟客户 {client} 委托经纪商买入 {lots} 手 {instrument}。',
    sell: '模拟客户 {client} 委托经纪商卖出 {lots} 手 {instrument}。',
    fills: '正在等待各交易所的成交回报。',
    filled: '交易所“{venue}”成交 {lots} 手，均价 {price:price}。',
    too_thin: '若只用“{venue}”，只能成交 {lots} 手。',
    compared:
      '按当时的订单簿，只用“{venue}”的含费金额为 {single:money}，拆分后为 {split:money}，改善了 {saving:money}。',
  },
};

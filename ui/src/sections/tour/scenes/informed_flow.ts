export default {
  en: {
    quotes: 'Waiting for the maker’s next quotes.',
    expects_more:
      'The maker quotes {option} at {bid:price} / {ask:price}, from a volatility of {volatility:percent}. A simulated trader acts on news that this is too low.',
    expects_less:
      'The maker quotes {option} at {bid:price} / {ask:price}, from a volatility of {volatility:percent}. A simulated trader acts on news that this is too high.',
    buy: 'The trader buys {lots} lots at {price:price}.',
    sell: 'The trader sells {lots} lots at {price:price}.',
    requoted:
      'After these orders, the maker’s volatility is {volatility:percent}, which includes its own shift of {shift:percent} from the market’s. It quotes {bid:price} / {ask:price}.',
    hedge_bought: 'To hedge, it has bought {lots} lots of the future, the last at {price:price}.',
    hedge_sold: 'To hedge, it has sold {lots} lots of the future, the last at {price:price}.',
    unhedged: 'It has not hedged yet. Its desk shows its delta and its hedge band.',
  },
  zh: {
    quotes: '正在等待做市商的新报价。',
    expects_more:
      '做市商按 {volatility:percent} 的波动率对 {option} 报价 {bid:price} / {ask:price}。模拟交易者得到消息，认为该波动率偏低。',
    expects_less:
      '做市商按 {volatility:percent} 的波动率对 {option} 报价 {bid:price} / {ask:price}。模拟交易者得到消息，认为该波动率偏高。',
    buy: '该交易者以 {price:price} 买入 {lots} 手。',
    sell: '该交易者以 {price:price} 卖出 {lots} 手。',
    requoted: '这些委托之后，做市商的波动率为 {volatility:percent}（含偏移 {shift:percent}），报价为 {bid:price} / {ask:price}。',
    hedge_bought: '为了套保，它买入了 {lots} 手期货，最近一笔的价格为 {price:price}。',
    hedge_sold: '为了套保，它卖出了 {lots} 手期货，最近一笔的价格为 {price:price}。',
    unhedged: '它尚未套保。做市页面显示其 Delta 和套保区间。',
  },
};

interface StrategyTexts {
  /** What each routing strategy does, by its name in the API. */
  strategies: Record<string, string>;
  /** The strategies' parameters, by their names in the API. */
  parameters: Record<string, { label: string; hint: string }>;
}

const en: StrategyTexts = {
  strategies: {
    directed: 'Sends the whole order to the venue that you name.',
    'best-price': 'Chooses the one venue that shows the best price, whatever its fees.',
    'best-net': 'Chooses the one venue that is cheapest after fees and currency conversion.',
    sweep: 'Takes the cheapest lots of all venues at once, fees included.',
    'timed-sweep': 'A sweep whose parts reach all venues together, so that the first fill warns nobody at the others.',
    'whole-fill': 'Waits until one venue can fill everything at once, so there is no partial fill.',
    'surest-fill': 'A sweep that treats a venue as dearer if orders often miss its quotes.',
    'least-margin': 'Goes first to the venues where the order offsets the broker’s position, which frees margin.',
    'shortest-queue': 'Rests at the venue whose queue should clear first. It saves the spread, but may not fill.',
    'passive-split':
      'Takes some lots and rests the others at several venues, by the model of Cont and Kukanov. It sweeps what is left at the deadline.',
    peg: 'Rests at the best or the middle price, and follows it as the market moves.',
    'post-then-take': 'Rests and follows the price until a deadline, then sweeps what is left.',
    iceberg: 'Rests with only a small part shown, and shows more as that fills.',
    lurk: 'Shows nothing, and takes when enough lots appear within your limit. Enter a limit for it.',
    twap: 'Trades equal slices at equal intervals, to get near the average price of that time.',
    vwap: 'Trades larger slices when the market is usually busy, to get near the volume-weighted average price.',
    participation: 'Trades a set share of the market’s volume, so it is slower in a quiet market.',
    'least-impact':
      'Weighs the cost of trading fast against the risk of waiting, by the model of Almgren and Chriss. Replace the example values with your own estimates.',
    'at-close': 'Enters a venue’s closing auction, to trade near the settlement price. It needs a venue that has one.',
    'dark-first': 'Tries dark pools at the middle price, then sweeps. Without a dark pool it is a sweep.',
    'client-cross':
      'Shows the order at a venue, where another client of this broker may then meet it. It sweeps what is left at the deadline.',
    'request-quotes': 'Asks market makers for a quote, and takes it if it beats a sweep. Otherwise it sweeps.',
    substitute: 'Trades equivalent instruments instead, if the broker lists some and they are cheaper per unit.',
  },
  parameters: {
    venue: { label: 'Venue', hint: 'Its name, as in the book.' },
    duration: { label: 'Duration', hint: 'Such as 30s or 5m. Default: 60s, or 500ms for quotes.' },
    slices: { label: 'Slices', hint: 'The number of steps. Default: 10.' },
    rate: { label: 'Share of volume', hint: 'Between 0 and 1. Default: 0.1.' },
    min_lots: { label: 'Min size', hint: 'The fewest lots worth trading. Default: 1.' },
    display_lots: { label: 'Size shown', hint: 'The lots that others see. Default: a tenth.' },
    peg: { label: 'Price to follow', hint: 'Enter best or middle. Default: best.' },
    miss_cost: { label: 'Cost of a miss', hint: 'For each missed lot. Default: two base ticks.' },
    penalty: { label: 'Penalty', hint: 'For each lot left at the deadline. Default: two spreads and the fee.' },
    allow: { label: 'Allowed substitutes', hint: 'Those that the client consents to, with commas.' },
    volatility: { label: 'Volatility', hint: 'How far a lot’s value typically moves in one slice.' },
    temporary_impact: { label: 'Temporary impact', hint: 'How much each lot in a slice adds to a lot’s cost.' },
    permanent_impact: { label: 'Permanent impact', hint: 'How far each lot moves a lot’s value for good. Default: 0.' },
    risk_aversion: { label: 'Risk aversion', hint: 'Higher trades sooner; 0 trades evenly.' },
  },
};

const zh: StrategyTexts = {
  strategies: {
    directed: '指定路由：把整笔委托发往您指定的交易所。',
    'best-price': '最优价格：选择报价最优的一家交易所，不考虑手续费。',
    'best-net': '最优净价：选择计入手续费和汇率后成本最低的一家交易所。',
    sweep: '扫单：按含费价格从优到劣，同时在所有交易所成交。',
    'timed-sweep': '同步扫单：各子委托同时到达各交易所，避免第一笔成交惊动其他交易所的报价方。',
    'whole-fill': '全部成交：等到某家交易所能一次全部成交才发送，不会部分成交。',
    'surest-fill': '成交率优先：扫单时，把经常无法按报价成交的交易所视为更贵。',
    'least-margin': '最少保证金：优先发往能抵消经纪商持仓的交易所，以释放保证金。',
    'shortest-queue': '最短队列：在预计排队时间最短的交易所挂单。可节省价差，但不一定成交。',
    'passive-split': '被动拆分：按 Cont–Kukanov 模型，一部分立即成交，其余在多家交易所挂单，到时对剩余部分扫单。',
    peg: '盯价：在最优价或中间价挂单，并随行情移动。',
    'post-then-take': '先挂后吃：先盯价挂单，到时对剩余部分扫单。',
    iceberg: '冰山：挂单时只显示一小部分，成交后再补上。',
    lurk: '潜伏：不显示委托，限价内出现足够手数时立即成交。须填写限价。',
    twap: '时间加权：按相等间隔成交相等手数，以接近该时段的平均价。',
    vwap: '成交量加权：在市场通常活跃的时段多成交，以接近成交量加权平均价。',
    participation: '跟量：按市场成交量的固定比例成交，市场清淡时随之放慢。',
    'least-impact': '最小冲击：按 Almgren–Chriss 模型，权衡快速成交的成本与等待的风险。请用您自己的估计替换示例数值。',
    'at-close': '收盘竞价：参加收盘集合竞价，以接近结算价成交。须有交易所提供收盘竞价。',
    'dark-first': '暗池优先：先在暗池按中间价成交，再扫单。没有暗池时等同于扫单。',
    'client-cross': '客户交叉：先在交易所公开挂单，之后可与本经纪商的其他客户成交，到时对剩余部分扫单。',
    'request-quotes': '询价：向做市商询价，报价优于扫单则成交，否则扫单。',
    substitute: '替代：若经纪商设有等价合约且单位成本更低，则改为交易这些合约。',
  },
  parameters: {
    venue: { label: '交易所', hint: '名称与订单簿中的一致。' },
    duration: { label: '时长', hint: '如 30s 或 5m。默认 60s，询价为 500ms。' },
    slices: { label: '份数', hint: '分几次成交。默认 10。' },
    rate: { label: '成交量占比', hint: '介于 0 和 1 之间。默认 0.1。' },
    min_lots: { label: '最小数量', hint: '值得成交的最少手数。默认 1。' },
    display_lots: { label: '显示数量', hint: '他人可见的手数。默认为十分之一。' },
    peg: { label: '跟随的价格', hint: '填 best（最优价，默认）或 middle（中间价）。' },
    miss_cost: { label: '未成交成本', hint: '每错过一手的成本。默认为两个基准价位。' },
    penalty: { label: '惩罚成本', hint: '到时每剩一手的成本。默认为两倍价差加手续费。' },
    allow: { label: '允许的替代', hint: '客户同意的替代方案，以英文逗号分隔。' },
    volatility: { label: '波动率', hint: '一手的价值在一份时间内的典型变动额。' },
    temporary_impact: { label: '暂时冲击', hint: '一份中每多一手，每手成本增加多少。' },
    permanent_impact: { label: '永久冲击', hint: '每成交一手对每手价值的持久影响。默认 0。' },
    risk_aversion: { label: '风险厌恶系数', hint: '越大成交越早；0 为匀速成交。' },
  },
};

export const STRATEGY_TEXTS = { en, zh };

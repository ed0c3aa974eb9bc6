/** The service's notes, with `*` for what varies, and their translations. */
const CHINESE: [string, string][] = [
  ['*: which currency is the bill in?', '$1：账单使用哪种货币？'],
  [
    '*: credits, refunds and corrections came to *. Which price will you pay from now on?',
    '$1：抵扣、退款和更正共计 $2。今后按哪个价格付费？',
  ],
  [
    '*: * GPUs are prepaid or under a reservation or savings plan, so they are not hedged. Which is its last month?',
    '$1：$2 张 GPU 已预付，或属于预留实例、节省计划，因此不做套保。承诺到哪个月为止？',
  ],
  [
    '*: the bills end on *, before the others. Does their mean use go on, or only that of the latest bills?',
    '$1：账单截至 $2，早于其他账单。沿用其平均用量，还是只按最近的账单计？',
  ],
  [
    '*: the mean use was * GPUs, and the latest *. Which will go on?',
    '$1：平均用量为 $2 张 GPU，最近为 $3 张。今后按哪个计？',
  ],
  [
    '*: the bills cover only * to *. Does that mean use go on, or was it all the use of whole months?',
    '$1：账单只涵盖 $2 至 $3。沿用这几天的平均用量，还是这已是整月的全部用量？',
  ],
  [
    "The file does not say which credits are promotions, so all lower the price. Google's cost table says it.",
    '文件未注明哪些抵扣属于促销，因此全部计入价格。Google 的费用表有此信息。',
  ],
  [
    "The file has a commitment's discount but not its fee, so the price is too low and its hours are hedged. Export the whole billing account.",
    '文件含有承诺折扣但没有承诺费用，因此价格偏低，且这些卡时也被套保。请导出整个结算账号。',
  ],
  ['The bill has no charges for GPUs.', '账单中没有 GPU 费用。'],
  ['Left out: * for *, whose GPUs are unknown.', '未计入：$2 的 $1，其 GPU 型号未知。'],
  [
    'Left out: * prepaid for *, which counts only where the export amortises it.',
    '未计入：$2 的预付款 $1，账单摊销后才计入。',
  ],
  [
    'Left out: * for Capacity Blocks of *, which AWS does not amortise.',
    '未计入：$2 容量块的费用 $1，AWS 不对其摊销。',
  ],
  ['Check * and *: they seem to overlap, and both are counted.', '请核对 $1 和 $2：两份账单似有重叠，目前均已计入。'],
  ['Left out: * for * in units that are no time.', '未计入：$2 的 $1，其计量单位不是时间。'],
  ['Left out: * for other such charges.', '未计入：其他同类费用 $1。'],
  [
    'Some GPU-hours cost nothing, which lowers the price. If they were prepaid, export amortised costs.',
    '部分卡时的费用为零，拉低了价格。如属预付，请导出摊销成本。',
  ],
  [
    "The prices of Google's A100 and older GPUs are without their machines' cores and memory.",
    'Google 的 A100 及更早型号的价格不含所在机器的 CPU 和内存。',
  ],
  ['The file has no currency code, so * is assumed.', '文件中没有币种，按 $1 计。'],
  [
    "*: the bill's last three months have no hours, so nothing is hedged.",
    '$1：账单最近三个月没有用量，因此不做套保。',
  ],
  ['*: no future is listed on this model, so it stays unhedged.', '$1：该型号没有挂牌期货，无法套保。'],
  [
    '*: the future is in *, so a ratio of 1 is assumed and the exchange rate stays unhedged.',
    '$1：期货以 $2 计价，套保比率按 1 计，汇率风险未套保。',
  ],
  [
    '*: a ratio of 1 is assumed. Measuring it and the basis risk takes six months of bills and of a moving index.',
    '$1：套保比率按 1 计。测算该比率和基差风险需要六个月的账单，且指数在此期间有变动。',
  ],
  [
    '*: your price has not followed the index, so futures would add risk.',
    '$1：您的价格没有跟随指数，使用期货反而会增加风险。',
  ],
  ['*: the measured ratio is cut to *.', '$1：测得的比率已限制为 $2。'],
  [
    '*: the index has not followed your rents. A firm contract fixes the rent itself: ask for one with calx tender post.',
    '$1：指数没有跟随您的租金。长期合同可直接锁定租金，见“机器”中的“按月长租”。',
  ],
  [
    "*: the index has not followed this venue's rents. A firm contract fixes the rent itself: ask for one with calx tender post.",
    '$1：指数没有跟随本交易所的租金。长期合同可直接锁定租金，见“机器”中的“按月长租”。',
  ],
  [
    '*: the index relies on list prices, which can stand still while rents move. A firm contract fixes the rent itself: ask for one with calx tender post.',
    '$1：指数依赖挂牌价，租金变动时挂牌价可能不动。长期合同可直接锁定租金，见“机器”中的“按月长租”。',
  ],
  ['The compute market does not answer, so leases may be missing.', '算力市场没有响应，租约可能不全。'],
  ['Left out: *, which has no price.', '未计入：$1，没有价格。'],
  ['Left out: * in *, for which the venue has no index.', '未计入：以 $2 计价的 $1，本交易所没有其指数。'],
  ['Left out: *, which is no future or option on GPUs.', '未计入：$1，不是 GPU 期货或期权。'],
  ["*: months after * take that month's price.", '$1：$2 之后的月份按该月价格计。'],
  ['*: the index is unknown before *, so earlier days do not count.', '$1：$2 之前没有指数，更早的日期不计入。'],
  ["*: the venue has no index, so contracts' gains are missing.", '$1：本交易所没有指数，缺少合约损益。'],
  ['* is not tested, because it lacks a plan or a bill.', '$1 缺少计划或账单，未做测试。'],
];

const PATTERNS = CHINESE.map(
  ([english, chinese]) =>
    [new RegExp(`^${english.replace(/[.?]/g, '\\$&').replaceAll('*', '(.+)')}$`), chinese] as const,
);

/** Names the page in place of a command, as the Chinese texts do. */
export const inEnglish = (note: string): string => note.replace('with calx tender post', 'under Machines, For months');

export function inChinese(note: string): string | undefined {
  const known = PATTERNS.find(([pattern]) => pattern.test(note));
  return known && note.replace(...known);
}

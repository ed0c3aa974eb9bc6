/** A value of a command by its field's name. Codes are told by their names, keys and digests in hexadecimal digits. */
export type Value = [field: string, value: number | bigint | string];

/** What a command orders. */
export interface ProposedOrder {
  name: OrderName;
  values: Value[];
  /** Lists that belong to it, such as the tiers of a charge. */
  lists: { name: string; rows: Value[][] }[];
}

/** Codes of the catalogue by their numbers. */
export const CODES: Record<string, string[]> = {
  BooleanType: ['FALSE', 'TRUE'],
  Currency: ['USD', 'EUR', 'CNY'],
  SenderRole: ['OPERATOR', 'GATEWAY', 'PARTICIPANT', 'SERVICE', 'PUBLISHER', 'EMERGENCY'],
  VolatilityState: ['NORMAL', 'ELEVATED', 'STRESSED'],
  Rating: ['A', 'B', 'C', 'D'],
  MatchingAlgorithm: ['PRICE_TIME', 'PRO_RATA'],
  PolicyKind: ['SPAN', 'PERCENT', 'GRID'],
  ShortOptionMethod: ['SUM', 'MAX'],
  Segregation: ['HOUSE', 'INDIVIDUAL', 'GROSS_OMNIBUS', 'NET_OMNIBUS'],
  AccountStatus: ['ACTIVE', 'RESTRICTED', 'FROZEN', 'CLOSED'],
  DayEndStep: ['CALLS', 'COLLATERAL', 'FUND', 'STATEMENTS', 'RECONCILIATION'],
};

const TRADE =
  'tradeId:int64 instrumentId:int32 priceTicks:int64 quantityLots:int64 buyerAccountId:int32 sellerAccountId:int32 ' +
  'buyerFeeMicros:int64 sellerFeeMicros:int64 businessDay:int32 tradedNs:int64';

/** Every command that two operators order: template, then the fields with their types, in the catalogue's order. */
export const ORDERS = {
  RegisterSender: [2, 'newSenderId:int32 role:SenderRole accountId:int32'],
  SetProductParameters: [
    5,
    'productId:int32 makerFeeMicrosPerLot:int64 takerFeeMicrosPerLot:int64 settlementFeeMicrosPerLot:int64 ' +
      'bandTicks:int64 protectionTicks:int64 maxOrderLots:int64 positionLimitLots:int64 calendarChargeMicros:int64 ' +
      'settlementSpreadTicks:int64 settlementMinLots:int64 markStaleNs:int64',
  ],
  Withdraw: [10, 'accountId:int32 currency:Currency amountMicros:int64'],
  SetVenueClock: [11, 'venueBaseNs:int64 logBaseNs:int64 rateNumerator:int64 rateDenominator:int64'],
  SetOperatorKey: [24, 'operatorSenderId:int32 role:SenderRole key:PublicKey'],
  SetRiskRules: [
    30,
    'productId:int32 volatilityState:VolatilityState elevatedBps:int32 stressedBps:int32 ratingBBps:int32 ' +
      'ratingCBps:int32 ratingDBps:int32 averageVolumeLots:int64 concentrationShareBps:int32 concentrationMicros:int64 ' +
      'frozenLossBps:int32 spotMonthDays:int32 spotMonthLimitLots:int64 smallAccountLimitLots:int64',
  ],
  SetAccountRisk: [
    31,
    'accountId:int32 rating:Rating small:BooleanType maxOrderLots:int64 ordersPerSecond:int32 leverage:int32 drawdownBps:int32',
  ],
  SetMarginCharges: [32, ''],
  SetCommoditySpreads: [33, ''],
  SetProtocolVersion: [50, 'version:int32'],
  ActivateParameters: [53, 'version:int64 digest:Digest'],
  SetMarginPolicy: [
    57,
    'productId:int32 kind:PolicyKind shortOptionMinimumMicros:int64 shortOptionMethod:ShortOptionMethod scenarios:int32 ' +
      'rateBps:int32 largerSide:BooleanType lockedBps:int32 openInterestLots:int64 specialShareBps:int32 ' +
      'specialMicros:int64 averagingFloorBps:int32',
  ],
  SetMarketGuards: [
    77,
    'productId:int32 maxOrderValueMicros:int64 dailyLimitBps:int32 widenedLimitBps:int32 limitHaltNs:int64 ' +
      'volatileLimitBps:int32 staticRangeBps:int32 dynamicRangeBps:int32 volatilityCallNs:int64',
  ],
  SetBlockRules: [85, 'productId:int32 minimumLots:int64 windowTicks:int64 confirmNs:int64'],
  BustTrade: [88, TRADE],
  AdjustTrade: [89, `${TRADE} newPriceTicks:int64`],
  SetMatchingRules: [202, 'productId:int32 algorithm:MatchingAlgorithm minimumLots:int64 topLots:int64'],
  SetFeeTier: [217, 'productId:int32 tier:int32 makerFeeMicrosPerLot:int64 takerFeeMicrosPerLot:int64'],
  SetMakerDuty: [
    221,
    'accountId:int32 productId:int32 options:BooleanType months:int32 strikes:int32 leastSeries:int32 ' +
      'minimumLots:int64 spreadTicks:int64 spreadBps:int32 timeShareBps:int32 answerShareBps:int32 answerNs:int64 ' +
      'shownNs:int64 fillGraceNs:int64 lastDaysFree:int32 firstDay:int32 tier:int32',
  ],
  BeginPortfolioAuction: [
    223,
    'accountId:int32 currency:Currency reserveMicros:int64 durationNs:int64 openToAll:BooleanType',
  ],
  CancelPortfolioAuction: [224, 'accountId:int32'],
  SetGuarantee: [419, 'accountId:int32 guarantorId:int32 currency:Currency amountMicros:int64'],
  SetHouseCapital: [230, 'currency:Currency capitalMicros:int64'],
  RaiseAllowance: [472, 'accountId:int32 agentSenderId:int32 currency:Currency amountMicros:int64'],
  BookLostPayout: [473, 'accountId:int32 currency:Currency amountMicros:int64 withdrawalId:int64'],
  DeclareDefault: [440, 'accountId:int32 finish:BooleanType'],
  CloseDefault: [231, 'accountId:int32 currency:Currency assessmentPercent:int32'],
  SetInterestRate: [237, 'currency:Currency rateMillionths:int32'],
  SetCollateralKind: [
    257,
    'kindId:int32 asset:Currency isCash:BooleanType covers:Currency haircutBps:int32 maxShareBps:int32 maxPriceAgeNs:int64',
  ],
  SetCollateralExclusion: [258, 'kindId:int32 productId:int32 excluded:BooleanType'],
  WithdrawCollateral: [261, 'accountId:int32 kindId:int32 faceMicros:int64'],
  AssignAccount: [271, 'accountId:int32 memberAccountId:int32 segregation:Segregation dailyFeeMicros:int64'],
  SetSettlementPrice: [273, 'instrumentId:int32 businessDay:int32 priceMicros:int64'],
  CallBackstops: [274, 'accountId:int32 instrumentId:int32 discountBps:int32'],
  TearUp: [275, 'accountId:int32 instrumentId:int32'],
  ForceReduction: [276, 'instrumentId:int32 lossBps:int32'],
  CertifyCapacity: [278, 'accountId:int32 productId:int32 gpus:int64'],
  EndDelivery: [280, 'deliveryId:int64 accountId:int32'],
  WaiveDayStep: [298, 'marketId:int32 businessDay:int32 step:DayEndStep'],
  SetPaymentTerm: [299, 'productId:int32 paymentDays:int32'],
  SetStressMargin: [407, 'productId:int32 upBps:int32 downBps:int32 allowanceMicros:int64'],
  SetPriceWidths: [409, 'productId:int32 bandBps:int32 liquidationBps:int32'],
  SetHolidays: [398, 'marketId:int32 firstDay:int32 dayBits:int32'],
  ExchangeForPhysical: [
    402,
    'buyerAccountId:int32 sellerAccountId:int32 instrumentId:int32 priceTicks:int64 quantityLots:int64 basisMicros:int64',
  ],
  SetAccountStatus: [332, 'accountId:int32 status:AccountStatus'],
  SetHedger: [300, 'accountId:int32 productId:int32 hedger:BooleanType'],
  ApproveFinalSettlement: [307, 'instrumentId:int32 fixings:int32'],
  RaiseLimits: [
    362,
    'maxAccounts:int32 maxInstruments:int32 maxOrders:int32 maxOrdersPerAccount:int32 maxFillsPerCommand:int32',
  ],
} as const satisfies Record<string, readonly [template: number, fields: string]>;

export type OrderName = keyof typeof ORDERS;

/** What the message holds that charges and credits carry. Lists without fields must be empty in them. */
export const MARGIN_TERMS = {
  fields: 'hasSpreads:BooleanType productId:int32 priceRiskCapMicros:int64',
  lists: {
    arrays: '',
    tiers: 'tierId:int32 fromMonth:int32 toMonth:int32',
    calendarSpreads: 'priority:int32 tierA:int32 tierB:int32 ratioA:uint16 ratioB:uint16 rateMicros:int64',
    deliveryCharges: 'month:int32 spreadMicros:int64 outrightMicros:int64',
    spreads:
      'priority:int32 productA:int32 productB:int32 ratioA:uint16 ratioB:uint16 creditRateA:uint16 creditRateB:uint16',
    grids: '',
    ratings: '',
  },
};

export const CONTRACTS = 'instrumentId:int32 rateBps:int32 locked:BooleanType excluded:BooleanType';

const HEADER = 8;
const ENVELOPE = 16;
const SCHEMA = 1201;

/** Reads a message from its beginning on; what does not fit throws. */
class Reader {
  private at = 0;
  private readonly view: DataView;

  constructor(message: Uint8Array) {
    this.view = new DataView(message.buffer, message.byteOffset, message.byteLength);
  }

  private take(bytes: number): number {
    this.at += bytes;
    return this.at - bytes;
  }

  private value(type: string): Value[1] {
    if (type === 'int64') return this.view.getBigInt64(this.take(8), true);
    if (type === 'int32') return this.view.getInt32(this.take(4), true);
    if (type === 'uint16') return this.view.getUint16(this.take(2), true);
    if (type === 'PublicKey' || type === 'Digest') {
      const words = [0, 1, 2, 3].map(() => this.view.getBigUint64(this.take(8), true));
      return words.map((word) => word.toString(16).padStart(16, '0')).join('');
    }
    const name = CODES[type]?.[this.view.getUint8(this.take(1))];
    if (name === undefined) throw new RangeError(`no ${type}`);
    return name;
  }

  /** The template, once the block is known to be as long as its fields. */
  header(): { block: number; template: number } {
    const [block, template, schema] = [0, 2, 4].map((offset) => this.view.getUint16(this.at + offset, true));
    this.take(HEADER);
    if (schema !== SCHEMA) throw new RangeError('another schema');
    return { block: block!, template: template! };
  }

  block(fields: string, length: number, begin = this.at): Value[] {
    const values =
      fields === ''
        ? []
        : fields.split(' ').map((field): Value => {
            const [name, type] = field.split(':') as [string, string];
            return [name, this.value(type)];
          });
    if (this.at - begin !== length) throw new RangeError('a block of another length');
    return values;
  }

  list(name: string, fields: string): ProposedOrder['lists'][number] {
    const [length, count] = [this.value('uint16') as number, this.value('uint16') as number];
    return { name, rows: Array.from({ length: count }, () => this.block(fields, length)) };
  }

  text(): string {
    const length = this.view.getUint8(this.take(1));
    const begin = this.view.byteOffset + this.take(length);
    if (this.at > this.view.byteLength) throw new RangeError('a text that is cut off');
    return new TextDecoder().decode(new Uint8Array(this.view.buffer, begin, length));
  }

  skip(bytes: number): number {
    return this.take(bytes);
  }

  isAtEnd(): boolean {
    return this.at === this.view.byteLength;
  }
}

function read(message: Uint8Array): ProposedOrder | null {
  const reader = new Reader(message);
  const { block, template } = reader.header();
  const name = (Object.keys(ORDERS) as OrderName[]).find((known) => ORDERS[known][0] === template);
  if (!name) return null;
  const begin = reader.skip(ENVELOPE);
  let values = reader.block(ORDERS[name][1], block, begin);
  let lists: ProposedOrder['lists'] = [];
  if (name === 'SetCollateralKind') values = [...values, ['name', reader.text()]];
  if (name === 'SetMarginPolicy') lists = [reader.list('contracts', CONTRACTS)];
  if (name === 'SetMarginCharges' || name === 'SetCommoditySpreads') {
    reader.skip(2);
    const terms = reader.block(MARGIN_TERMS.fields, reader.header().block);
    // Credits are between products: what the message says of a single one belongs to charges.
    if (name === 'SetMarginCharges') values = terms;
    lists = Object.entries(MARGIN_TERMS.lists).map(([list, fields]) => reader.list(list, fields));
  }
  return reader.isAtEnd() ? { name, values, lists: lists.filter(({ rows }) => rows.length > 0) } : null;
}

/** What a command orders, to its last byte; null for one that this page does not know whole. */
export function readOrder(message: Uint8Array): ProposedOrder | null {
  try {
    return read(message);
  } catch (thrown) {
    if (thrown instanceof RangeError) return null;
    throw thrown;
  }
}

/** What a trader can be told of. */
export const alerts = {
  tab: 'Alerts',
  when: 'Alert me when',
  price: 'Price',
  percent: 'Percent',
  set: 'Set',
  remove: 'Remove',
  reached: 'Reached at {{time}} UTC with {{value}}',
  told: '{{what}}: {{value}}',
  kinds: {
    above: '{{instrument}} trades at or above',
    below: '{{instrument}} trades at or below',
    volatilityAbove: 'the volatility of {{instrument}} is at or above',
    volatilityBelow: 'the volatility of {{instrument}} is at or below',
    marginUsed: 'my margin usage reaches',
    marginCall: 'the distance to a margin call, in percent of the price, is at most',
    fills: 'one of my orders is filled',
  },
  waits: {
    above: '{{instrument}} at {{limit}} or above',
    below: '{{instrument}} at {{limit}} or below',
    volatilityAbove: 'Volatility of {{instrument}} at {{limit}} or above',
    volatilityBelow: 'Volatility of {{instrument}} at {{limit}} or below',
    marginUsed: 'Margin usage at {{limit}} of equity',
    marginCall: 'Margin call within {{limit}} of the price',
    fills: 'Every fill',
  },
};

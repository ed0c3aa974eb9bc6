import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { refusals } from '../../src/i18n/en.refusals';

const documented = [...readFileSync('../manual/reject-advice.tsv', 'utf8').matchAll(/^([A-Z_]+)\t/gm)].map(
  ([, reason]) => reason!,
);

/** What is answered to operators, publishers, market makers and the two sides of a block, never to an order of this page. */
const TO_OTHERS = [
  /^(SIGNATURE|PARAMETERS|FIXINGS?|BLOCK|BLOCKS|TRADE|QUOTE)_(?!GROUP_FROZEN)/,
  /^UNKNOWN_(MARKET|PRODUCT|INDEX|PARAMETERS|TRADE|BLOCK|QUOTE_GROUP|SESSION)$/,
  /^(SECOND_OPERATOR_NEEDED|TOO_MANY_PROPOSALS|TOO_MANY_SESSIONS|NOT_NEXT_PROTOCOL_VERSION|VENUE_ALREADY_OPEN)$/,
  /^(ALREADY_DEFINED|CAPACITY_REACHED|COMMAND_TOO_OLD|WRONG_BUSINESS_DATE|WRONG_PHASE|NOT_SETTLED|STALE_PARAMETERS)$/,
  /^(CORRECTION_TOO_LATE|INSUFFICIENT_CASH|MARGIN_COVERED|POSITIONS_LEFT|NOTHING_OWED|UNKNOWN_WITHDRAWAL|TOO_MANY_WITHDRAWALS)$/,
  /^(ACCOUNT_NOT_EMPTY|UNKNOWN_API_KEY|TOO_MANY_API_KEYS)$/,
  /^(INSTRUMENT_IN_USE|ALLOWANCE_EXCEEDED|HOLD_EXCEEDED|GUARANTEE_IN_USE|GUARANTEE_NOT_FUNDED)$/,
  /^(UNKNOWN_PAYOFF_CODE|PAYOFF_CODE_REJECTED|CHANGE_OUT_OF_BOUNDS|TIME_LOCKED)$/,
  /^ENTRY_(BOOKED|TOO_OLD|IN_FUTURE)$/,
  /^(NO_CALL_TIME|DEFAULT_OPEN|ASSETS_LEFT|MARK_IN_DOUBT)$/,
  /^(POSITION_MODE_LOCKED|DEADLINE_PASSED)$/,
  /^(AUCTION_RUNNING|UNKNOWN_AUCTION|NOT_INVITED)$/,
  /^(UNKNOWN|INSUFFICIENT)_COLLATERAL$/,
  /^(NOT_SAME_MEMBER|CLIENT_MONEY|NOT_EXERCISABLE|UNKNOWN_GIVE_UP|POSITION_TOO_SMALL)$/,
  /^(NO_BACKSTOP|NOT_LOCKED|UNKNOWN_DELIVERY|HOUR_NOT_(NEXT|OVER))$/,
];

describe('refusals', () => {
  it("have words of the page's languages wherever an order may meet them", () => {
    expect(documented.length).toBeGreaterThan(60);
    const met = documented.filter((reason) => !TO_OTHERS.some((others) => others.test(reason)));
    expect(met.filter((reason) => !(reason in refusals))).toEqual([]);
  });
});

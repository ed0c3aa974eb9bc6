import { expect, it } from 'vitest';
import { javaTexts } from '../../scripts/javaTexts.mjs';
import { readCatalogue, untranslated } from '../../scripts/serverTexts.mjs';
import { inChinese } from '../../src/i18n/serverChinese';

/** These tests read two thousand files or sentences. */
const TIMEOUT_MS = 120_000;

it('finds the texts that Java puts together', () => {
  const source = `/* "not this" */ throw GONE.because("lease " + lease.id() + (ok ? " is over" : "") + " at %d %%".formatted('"'));`;
  expect(javaTexts(source).map(({ pattern }) => pattern)).toEqual(['lease {0} at {1} %', 'is over', '']);
  expect(javaTexts(source)[1]?.calls).toEqual(['GONE.because']);
});

it('has every sentence that the server can send to the page', { timeout: TIMEOUT_MS }, () => {
  expect(untranslated(), 'add these to ui/src/i18n/server, with null if the page never shows them').toEqual([]);
});

it('keeps every value of every sentence', { timeout: TIMEOUT_MS }, () => {
  const lossy = Object.entries(readCatalogue()).filter(([pattern, translation]) => {
    const english = pattern.replace(/\{(\d)\}/g, '7$1.25');
    const chinese = inChinese(english);
    return translation && (chinese === english || english.match(/7\d\.25/g)?.some((value) => !chinese.includes(value)));
  });
  expect(lossy).toEqual([]);
});

it.each([
  ['no cluster has 8 CPU free on one interconnect for that time', '该时段没有集群在同一互联网络内有 8 个空闲的 CPU'],
  [
    'no cluster in DE has 8 H100 free on one interconnect for that time, in grade A; maintenance is announced for a part of it',
    '该时段没有集群（DE）在同一互联网络内有 8 个空闲的 H100，且等级为 A；其中部分时间已公告维护',
  ],
  ['terms.months: must be at most 36, not 40', '月数：须为最多 36，不能是 40'],
  ['its lease could not renew: its budget of 12.50 is used up', '租约无法续租：12.50 的预算已用完'],
  ["INSUFFICIENT_CASH: The account's cash beyond its margin does not cover the amount.", '扣除保证金后现金不足。'],
  [
    'the log has, and the store lacks: 20.00 USD paid by account 8 to account 7 (draw)',
    '日志中有而数据库中缺少：20.00 USD 由账户 8 付给账户 7（支用贷款）',
  ],
  ['the payments stand, as part of the deal', '付款有效，计入该业务'],
  ['you have no instance running', '您没有实例 running'],
  ['the provider contests the dispute: it is empty', '供应商提出异议：it is empty'],
  ['not extended: the moon is in the way', '未延长：the moon is in the way'],
])('translates "%s"', (english, chinese) => expect(inChinese(english)).toBe(chinese));

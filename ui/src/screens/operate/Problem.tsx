import { useSettings } from '../../services/context';

/** What a line of `calx status` is about, by the first pattern that fits. */
const SUMMARIES: [RegExp, string][] = [
  [/ is starting$/, '一个进程正在启动。'],
  [/ is down$/, '一个进程已停止，请查看日志。'],
  [/the fixing of (\S+) for (\S+).* is held/, '$1 在 $2 的定盘价待复核，请发布正确的价格。'],
  [/doubtful marks/, '有持仓的合约缺少可靠的标记价格，请检查定盘价。'],
  [/^no current copy/, '交易所在别处没有最新副本，请设置归档。'],
  [/restore drill/, '恢复演练失败或已逾期。'],
  [/^PostgreSQL|^the log is not/, '存储设置可能丢失已确认的数据。'],
  [/backup/, '定期备份失败或已逾期。'],
  [/archive/, '归档落后或已中断。'],
  [/^overdue/, '交易日的一个步骤已逾期。'],
  [/^blocked/, '交易日的一个步骤受阻。'],
  [/^index|fixing/, '指数或定盘价需要处理。'],
  [/^(options-)?maker/, '自营做市商需要处理，请查看其设置。'],
  [/^own-provider/, '本机未能出租。'],
  [/disk|nearly full/, '磁盘或容量即将用尽。'],
  [/certificate/, '证书即将到期或已到期。'],
  [/calendar|holidays/, '交易日历需要更新。'],
  [/^service-risk/, '风控事项需要处理。'],
  [/^service-grid/, '租用或银行卡支付需要处理。'],
  [/^service-records/, '账簿或对账需要处理。'],
];

function summaryOf(text: string): string {
  const [pattern, summary] = SUMMARIES.find(([each]) => each.test(text)) ?? [/^/, '交易所的一项检查未通过。'];
  return pattern.exec(text)![0].replace(pattern, summary);
}

/** A line of `calx status`. It names files and commands, so the Chinese page keeps it whole behind a summary. */
export function Problem({ text }: { text: string }) {
  if (useSettings().language === 'en') return text;
  return (
    <details>
      <summary>{summaryOf(text)}</summary>
      <code lang="en">{text}</code>
    </details>
  );
}

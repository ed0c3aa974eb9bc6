import { useFormat } from '../../format/useFormat';
import { List, Money, Page, usePolled } from '../../kit';
import { RegionsPanel } from '../../sections/markets/RegionsPanel';
import { useVisitor } from '../../sections/useVisitor';
import { useConsoleTexts } from './consoleTexts';
import { CONSOLE_PAUSE_MS } from './useReadiness';

type HouseBalance = { currency: string } & Record<'fees' | 'capital' | 'bank', number>;

interface Volume {
  base_currency: string;
  quote_currency: string;
  volume: number;
  volume_notional: number;
  open_interest: number;
}

function byProduct(rows: Volume[]): Volume[] {
  const sums = new Map<string, Volume>();
  for (const row of rows) {
    const sum = sums.get(row.base_currency);
    sums.set(row.base_currency, {
      ...row,
      volume: row.volume + (sum?.volume ?? 0),
      volume_notional: row.volume_notional + (sum?.volume_notional ?? 0),
      open_interest: row.open_interest + (sum?.open_interest ?? 0),
    });
  }
  return [...sums.values()];
}

/** The venue's revenue, volume and utilisation. */
export default function FiguresPage() {
  const texts = useConsoleTexts();
  const format = useFormat();
  const hasGrid = useVisitor().services?.grid !== undefined;
  const { value, error } = usePolled<Volume[]>('public/get_book_summary_by_currency', {}, CONSOLE_PAUSE_MS);
  return (
    <Page title={texts.figures} lead={texts.figuresLead}>
      <List<HouseBalance>
        title={texts.house}
        answer={usePolled<HouseBalance[]>('private/calx.get_house_balances', {}, CONSOLE_PAUSE_MS)}
        rowKey={({ currency }) => currency}
        empty={texts.noProducts}
        columns={[
          { key: 'currency', head: texts.currency, start: true, cell: ({ currency }) => currency },
          ...(['fees', 'capital', 'bank'] as const).map((key) => ({
            key,
            head: texts[key],
            cell: (row: HouseBalance) => <Money value={row[key]} />,
          })),
        ]}
      />
      <List<Volume>
        title={texts.volume}
        answer={{ value: value && byProduct(value), error }}
        rowKey={(row) => row.base_currency}
        empty={texts.noVolume}
        columns={[
          { key: 'product', head: texts.product, start: true, cell: (row) => row.base_currency },
          { key: 'lots', head: texts.lots, cell: (row) => format.lots(row.volume) },
          {
            key: 'turnover',
            head: texts.turnover,
            cell: (row) => <Money value={row.volume_notional} currency={row.quote_currency} />,
          },
          { key: 'open', head: texts.openInterest, cell: (row) => format.lots(row.open_interest) },
        ]}
      />
      {hasGrid && <RegionsPanel />}
    </Page>
  );
}

import { Button, ServerText } from '../../kit';
import { Changes, Contributions, Listing, type Cells } from './parts';
import { money, percent, type Product, type Report } from './report';
import { useTexts, type Text } from './texts';

interface Props {
  report: Report;
  review: (alertId: number) => void;
}

function Products({ title, report, cells }: { title: Text; report: Report; cells: Cells<Product> }) {
  const all: Cells<Product> = { product: (row) => row.product, date: (row) => row.date, ...cells };
  return <Listing title={useTexts()[title]} rows={report.products} cells={all} />;
}

function Flag({ text, isBad }: { text: Text; isBad: boolean }) {
  return <span className={isBad ? 'down' : undefined}>{useTexts()[text]}</span>;
}

function Margin({ report }: Props) {
  const cells: Cells<Product> = {
    scan_range: (row) => percent(row.scan_range),
    target: (row) => percent(row.target),
    garch: (row) => (row.garch > 0 ? percent(row.garch) : '–'),
    historical: (row) => percent(row.historical),
    floor: (row) => percent(row.floor),
    swapMonths: (row) => row.swap_months.join(', '),
  };
  return <Products title="margin" report={report} cells={cells} />;
}

function Backtest({ report }: Props) {
  const cells: Cells<Product> = {
    days: (row) => row.backtest_days,
    exceptions: (row) => row.exceptions,
    coverage: (row) => (row.backtest_days > 0 ? percent(row.coverage) : '–'),
    zone: (row) => (row.backtest_days > 0 ? <Flag text={row.zone} isBad={row.zone !== 'green'} /> : '–'),
  };
  return <Products title="backtest" report={report} cells={cells} />;
}

function Concentration({ report }: Props) {
  const cells: Cells<Product> = {
    meanVolume: (row) => row.mean_volume,
    volume_threshold: (row) => row.volume_threshold || '–',
    openInterest: (row) => row.open_interest,
    open_interest_threshold: (row) => row.open_interest_threshold || '–',
  };
  return <Products title="concentration" report={report} cells={cells} />;
}

function Liquidity({ report }: Props) {
  const cells: Cells<Product> = {
    depth: (row) => row.depth ?? '–',
    usualDepth: (row) => row.usual_depth || '–',
    state: (row) => <Flag text={row.thin ? 'thin' : 'normal'} isBad={row.thin} />,
  };
  return <Products title="liquidity" report={report} cells={cells} />;
}

function Funds({ report }: Props) {
  const texts = useTexts();
  return (
    <>
      <Listing
        title={texts.fund}
        rows={report.funds}
        cells={{
          currency: (row) => row.currency,
          date: (row) => row.date,
          uncovered: (row) => money(row.uncovered),
          size: (row) => money(row.size),
          collected: (row) => money(row.collected),
          coversTwo: (row) => <Flag text={row.covers_two ? 'yes' : 'no'} isBad={!row.covers_two} />,
        }}
      />
      <Contributions rows={report.funds.flatMap((fund) => fund.contributions)} />
      {report.funds
        .filter((fund) => fund.uncovered > 0)
        .map((fund) => (
          <Listing
            key={fund.currency}
            title={`${texts.scenario} · ${fund.currency}`}
            rows={fund.scenarios}
            cells={{
              scenario: (row) => row.name,
              uncovered: (row) => money(row.uncovered),
              members: (row) => row.account_ids.join(', '),
            }}
          />
        ))}
    </>
  );
}

function Ratings({ report }: Props) {
  return (
    <Listing
      title={useTexts().ratings}
      rows={report.ratings}
      cells={{
        account: (row) => row.account_id,
        in_force: (row) => row.in_force,
        model: (row) => row.model,
        reason: (row) => row.reasons.join('; '),
      }}
    />
  );
}

function Operators({ report, review }: Props) {
  const texts = useTexts();
  return (
    <Listing
      title={texts.operators}
      rows={report.alerts}
      cells={{
        operator: (row) => row.operator,
        date: (row) => row.date,
        rule: (row) => texts[row.rule],
        reason: (row) => <ServerText text={row.text} />,
        reviewedBy: (row) =>
          row.reviewed_by ?? (
            <Button small onClick={() => review(row.alert_id)}>
              {texts.review}
            </Button>
          ),
      }}
    />
  );
}

function History({ report }: Props) {
  const texts = useTexts();
  return (
    <Changes
      title={texts.changes}
      rows={report.changes}
      more={{ operator: (row) => row.decided_by, state: (row) => texts[row.state] }}
    />
  );
}

export const PAGES = {
  margin: Margin,
  backtest: Backtest,
  concentration: Concentration,
  fund: Funds,
  ratings: Ratings,
  liquidity: Liquidity,
  operators: Operators,
  changes: History,
};

import { Panel } from '../screens/shared/Panel';
import { Table, type Column } from '../screens/shared/Table';
import { toneOf } from '../screens/shared/tone';
import { PARTS, type DayProfit } from './desk';
import css from './maker.module.css';
import { useTexts } from './useTexts';

const MS_A_DAY = 86_400_000;

/** What each business date has brought and why, the present one first. */
export function ProfitPanel({ today, days }: { today: DayProfit; days: DayProfit[] }) {
  const { texts, format, word } = useTexts();
  const dateOf = (day: DayProfit) =>
    day === today ? texts.today : new Date(day.businessDay * MS_A_DAY).toISOString().slice(0, 10);
  const money = (micros: number) => (
    <span className={toneOf(micros)}>{format.decimal(micros / 1e6, 2, 'exceptZero')}</span>
  );
  const columns: Column<DayProfit>[] = [
    { key: 'date', head: texts.date, start: true, cell: dateOf },
    ...PARTS.map((part) => ({ key: part, head: word(part), cell: (day: DayProfit) => money(day[`${part}Micros`]) })),
  ];
  return (
    <Panel title={texts.profit} about={texts.about.profit} className={css.wide}>
      <Table label={texts.profit} columns={columns} rows={[today, ...days]} rowKey={dateOf} />
    </Panel>
  );
}

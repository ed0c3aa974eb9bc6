import { useState } from 'react';
import { Body, Button, List, Row } from '../../kit';
import { useGrid } from '../../screens/compute/useGrid';
import { useMachineTexts } from './texts';
import { useHoldings, type Holding } from './useHoldings';

const ENDED_SHOWN = 5;

/** One list of all that the account rents, with what has ended last. */
export function MachineList() {
  const { t, money, prices } = useGrid();
  const texts = useMachineTexts();
  const [showsAll, setShowsAll] = useState(false);
  const { value, error } = useHoldings();
  const ended = value?.filter(({ isOver }) => isOver) ?? [];
  const rows = value?.filter(({ isOver }) => !isOver).concat(showsAll ? ended : ended.slice(0, ENDED_SHOWN));
  const price = prices(rows?.map((row) => row.price) ?? []);
  return (
    <List<Holding>
      title={t.yourMachines}
      answer={{ value: rows, error }}
      rowKey={({ name }) => name}
      empty={texts.nothing}
      columns={[
        { key: 'name', head: texts.name, start: true, cell: ({ name, href }) => <a href={href}>{name}</a> },
        { key: 'state', head: t.state, start: true, cell: (row) => row.state },
        { key: 'what', head: t.machines, start: true, cell: (row) => row.machines },
        { key: 'provider', head: t.provider, start: true, cell: (row) => row.provider },
        { key: 'until', head: texts.until, start: true, spare: true, cell: (row) => row.until },
        { key: 'price', head: t.eachHour, spare: true, cell: (row) => price(row.price) },
        { key: 'billed', head: t.billed, cell: (row) => (row.isEstimate ? '≈ ' : '') + money(row.billed) },
      ]}
    >
      {!showsAll && ended.length > ENDED_SHOWN && (
        <Body>
          <Row>
            <Button small onClick={() => setShowsAll(true)}>
              {texts.showAll(ended.length - ENDED_SHOWN)}
            </Button>
          </Row>
        </Body>
      )}
    </List>
  );
}

import { Body, Code, Panel } from '../../kit';
import { GetCalx } from '../shared/GetCalx';
import css from './compute.module.css';
import { useGrid } from './useGrid';

/** The ways to reach a machine, each with a command or an address to copy. */
export function ConnectPanel({ ways }: { ways: readonly (readonly [string, string])[] }) {
  const { l } = useGrid();
  return (
    <Panel title={l.connect} actions={<a href="/docs/guides/buy.html">{l.setUp}</a>}>
      <Body>
        <GetCalx isOpen />
        {ways.map(([text, command]) => (
          <div key={text} className={css.way}>
            <span className="muted">{text}</span>
            <Code>{command}</Code>
          </div>
        ))}
      </Body>
    </Panel>
  );
}

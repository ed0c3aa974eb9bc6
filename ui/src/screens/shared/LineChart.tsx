export interface Line {
  name: string;
  values: number[];
}

interface LineChartProps {
  label: string;
  /** One for each value of a line, evenly spaced. */
  ticks: string[];
  lines: Line[];
  number: (value: number) => string;
}

const COLOURS = ['--muted', '--blue', '--orange', '--green', '--red', '--accent'];
const DASHES = ['', '', '8 3', '3 3', '10 3 2 3', '1 3'];
const [LEFT, TOP, WIDTH, HEIGHT] = [56, 10, 600, 200];
const GRID = [0, 0.25, 0.5, 0.75, 1];

/** Up to six lines on one scale. They differ by dash as well as by colour. */
export function LineChart({ label, ticks, lines, number }: LineChartProps) {
  const all = lines.flatMap(({ values }) => values);
  const low = Math.min(...all);
  const span = Math.max(...all) - low || 1;
  const x = (at: number) => LEFT + (WIDTH * at) / Math.max(1, ticks.length - 1);
  const y = (share: number) => TOP + HEIGHT * (1 - share);
  const stroke = (at: number) => ({ stroke: `var(${COLOURS[at]})`, strokeDasharray: DASHES[at], strokeWidth: 2 });
  return (
    <figure style={{ margin: 0, maxWidth: 760 }}>
      <svg role="img" aria-label={label} viewBox="0 0 700 240" fontSize="11" fill="var(--muted)">
        {GRID.map((share) => {
          const at = Math.round(share * (ticks.length - 1));
          return (
            <g key={share}>
              <path d={`M${LEFT} ${y(share)}h${WIDTH}`} stroke="var(--line)" />
              <text x={LEFT - 6} y={y(share) + 4} textAnchor="end">
                {number(low + span * share)}
              </text>
              <text x={x(at)} y={TOP + HEIGHT + 20} textAnchor="middle">
                {ticks[at]}
              </text>
            </g>
          );
        })}
        {lines.map(({ name, values }, line) => (
          <polyline
            key={name}
            fill="none"
            {...stroke(line)}
            points={values.map((value, at) => `${x(at)},${y((value - low) / span)}`).join(' ')}
          />
        ))}
      </svg>
      <figcaption>
        {label}
        {lines.map(({ name }, line) => (
          <span key={name} style={{ display: 'inline-block', marginLeft: 14 }}>
            <svg width="24" height="8" aria-hidden style={{ display: 'inline' }}>
              <path d="M0 4h24" {...stroke(line)} />
            </svg>{' '}
            {name}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}

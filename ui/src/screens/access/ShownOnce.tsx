import { Body, Code } from '../../kit';
import { useTexts } from './texts';

/** Secrets that the venue shows only once. */
export function ShownOnce({ values }: { values: string[] }) {
  const texts = useTexts();
  if (values.length === 0) return null;
  return (
    <div role="status">
      <Body>
        <h3>{texts.shownOnce}</h3>
        {values.map((value) => (
          <Code key={value}>{value}</Code>
        ))}
      </Body>
    </div>
  );
}

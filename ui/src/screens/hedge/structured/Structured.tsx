import { useState, type ReactNode } from 'react';
import { useTranslated } from '../../../sections/section';
import type { Plan } from '../usePlan';
import { Comparison } from './Comparison';
import { Exposure } from './Exposure';
import { TEXTS } from './texts';

/** Asks the venue for nothing until it is opened. */
function Folded({ title, children }: { title: string; children: ReactNode }) {
  const [open, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {open && children}
    </details>
  );
}

/** The parts of the Hedge tab for a company's treasury. */
export function Structured({ plan, className }: { plan: Plan | null; className?: string }) {
  const t = useTranslated(TEXTS);
  return (
    <div className={className}>
      {plan && (
        <Folded title={t.compare}>
          <Comparison plan={plan} />
        </Folded>
      )}
      <Folded title={t.exposure}>
        <Exposure />
      </Folded>
    </div>
  );
}

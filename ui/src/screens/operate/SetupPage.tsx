import { useState, type ComponentType, type ReactNode } from 'react';
import { Badge, Body, Code, Empty, Failure, Loaded, Page, Panel } from '../../kit';
import css from './operator.module.css';
import { OperatorControl } from './OperatorControl';
import { BackupForm, MailForm, MakerForm, NameForm, ProviderForm } from './FolderForms';
import { SecondOperator } from './SecondOperator';
import { CapitalForm, CustomerForm, FirstPriceForm, type StepProps } from './SetupForms';
import { useSetupTexts } from './setupTexts';
import { useReadiness, type Check } from './useReadiness';

const TONES = { done: 'good', open: 'warn', unknown: 'plain' } as const;

const ACTIONS: Partial<Record<string, ComponentType<StepProps>>> = {
  name: NameForm,
  prices: FirstPriceForm,
  capital: CapitalForm,
  maker: MakerForm,
  mail: MailForm,
  provider: ProviderForm,
  customer: CustomerForm,
  backup: BackupForm,
  'second-operator': SecondOperator,
};

/** The checklist of `calx status --readiness`. It keeps no state: a step is done when the venue says so. */
export default function SetupPage() {
  const texts = useSetupTexts();
  const answer = useReadiness();
  const ofKind = (wanted: Check['kind']) => answer.value?.checks.filter(({ kind }) => kind === wanted) ?? [];
  const [steps, risks] = [ofKind('step'), ofKind('risk')];
  const done = steps.filter(({ state }) => state === 'done').length;
  return (
    <Page title={texts.title} lead={steps.length > 0 && texts.lead(done, steps.length)} actions={<OperatorControl />}>
      <Loaded answer={answer}>
        {({ problems }) =>
          steps.length === 0 ? (
            problems.length > 0 ? (
              <Failure text={problems.at(-1)} />
            ) : (
              <Empty>{texts.noFolder}</Empty>
            )
          ) : (
            <>
              {steps.map((step, at) => (
                <Step key={step.id} step={step} number={at + 1} />
              ))}
              <Panel title={texts.risks}>
                {risks.length === 0 && <Empty>{texts.noRisks}</Empty>}
                {risks.map((risk) => (
                  <Body key={risk.id}>
                    <b>{texts.texts[risk.id] ?? risk.text}</b>
                    <Remedy check={risk} />
                  </Body>
                ))}
              </Panel>
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Step({ step, number }: { step: Check; number: number }) {
  const texts = useSetupTexts();
  const Action = ACTIONS[step.id];
  const [result, setResult] = useState<ReactNode>();
  return (
    <Panel
      id={`step-${step.id}`}
      title={`${number}. ${texts.titles[step.id] ?? step.id}`}
      actions={<Badge tone={TONES[step.state]}>{texts.states[step.state]}</Badge>}
    >
      {step.state !== 'done' && (
        <>
          <Body>{texts.texts[step.id] ?? step.text}</Body>
          {Action && <Action onResult={setResult} />}
          <details open={!Action} className={css.commands}>
            <summary>{texts.orCommand}</summary>
            <Body>
              <Remedy check={step} />
            </Body>
          </details>
        </>
      )}
      {result && (
        <div role="status">
          <Body>{result}</Body>
        </div>
      )}
    </Panel>
  );
}

function Remedy({ check: { setting, command } }: { check: Check }) {
  const texts = useSetupTexts();
  return (
    <>
      {setting && <span className="muted">{texts.setting}</span>}
      {setting && <Code>{setting}</Code>}
      {command && <span className="muted">{texts.command}</span>}
      {command && <Code>{command}</Code>}
    </>
  );
}

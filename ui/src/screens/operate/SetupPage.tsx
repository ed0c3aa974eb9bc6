import type { ComponentType } from 'react';
import { Badge, Body, Code, Empty, Failure, LinkButton, Loaded, Page, Panel } from '../../kit';
import { OperatorControl } from './OperatorControl';
import { CapitalForm, FirstPriceForm } from './SetupForms';
import { useSetupTexts } from './setupTexts';
import { useReadiness, type Check } from './useReadiness';

const TONES = { done: 'good', open: 'warn', unknown: 'plain' } as const;

const CustomersLink = () => (
  <Body>
    <div>
      <LinkButton href="#operate/customers">{useSetupTexts().customers}</LinkButton>
    </div>
  </Body>
);

/** The steps that the browser can take. */
const ACTIONS: Partial<Record<string, ComponentType>> = {
  prices: FirstPriceForm,
  capital: CapitalForm,
  provider: CustomersLink,
  customer: CustomersLink,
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
                    <Remedy check={risk} caption={texts.command} />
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
  return (
    <Panel
      id={`step-${step.id}`}
      title={`${number}. ${texts.titles[step.id] ?? step.id}`}
      actions={<Badge tone={TONES[step.state]}>{texts.states[step.state]}</Badge>}
    >
      {step.state !== 'done' && (
        <>
          <Body>{texts.texts[step.id] ?? step.text}</Body>
          {Action && <Action />}
          <Body>
            <Remedy check={step} caption={Action && step.id !== 'provider' ? texts.orCommand : texts.command} />
          </Body>
        </>
      )}
    </Panel>
  );
}

function Remedy({ check: { setting, command }, caption }: { check: Check; caption: string }) {
  const texts = useSetupTexts();
  return (
    <>
      {setting && <span className="muted">{texts.setting}</span>}
      {setting && <Code>{setting}</Code>}
      {command && <span className="muted">{caption}</span>}
      {command && <Code>{command}</Code>}
    </>
  );
}

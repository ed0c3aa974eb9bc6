import { useTranslated } from '../../../sections/section';
import css from '../structured/structured.module.css';
import { Notes } from './Figures';
import { TEXTS } from './texts';

type Topic = keyof typeof TEXTS.en.topics;
export type Answers = Partial<Record<Topic, string>>;

export interface Question {
  topic: Topic;
  text: string;
  taken: string;
  choices: string[];
}

const MAX_MONTHS = 36;

function comingMonths(): string[] {
  const now = new Date();
  return Array.from({ length: MAX_MONTHS + 1 }, (_, at) =>
    new Date(Date.UTC(now.getFullYear(), now.getMonth() + at)).toISOString().slice(0, 'YYYY-MM'.length),
  );
}

interface Props {
  questions: Question[];
  answers: Answers;
  onChange: (answers: Answers) => void;
}

/** The doubts in bills, with one answer for each topic. */
export function Questions({ questions, answers, onChange }: Props) {
  const t = useTranslated(TEXTS);
  const word = (choice: string) => t.words[choice] ?? choice;
  return [...new Set(questions.map(({ topic }) => topic))].map((topic) => {
    const asked = questions.filter((question) => question.topic === topic);
    const more =
      topic === 'currency' ? Intl.supportedValuesOf('currency') : topic === 'commitment' ? comingMonths() : [];
    return (
      <div key={topic} className={css.part}>
        <Notes notes={asked.map(({ text }) => text)} />
        <label>
          {t.topics[topic]}{' '}
          <select
            value={answers[topic] ?? ''}
            onChange={({ target }) => onChange({ ...answers, [topic]: target.value || undefined })}
          >
            <option value="">{t.assumed([...new Set(asked.map(({ taken }) => word(taken)))].join(', '))}</option>
            {[...new Set([...asked.flatMap(({ choices }) => choices), ...more])].map((choice) => (
              <option key={choice} value={choice}>
                {word(choice)}
              </option>
            ))}
          </select>
        </label>
      </div>
    );
  });
}

import type { ReactNode } from 'react';
import css from './page.module.css';

interface PageProps {
  title: ReactNode;
  /** A sentence that says what the page is for. */
  lead?: ReactNode;
  actions?: ReactNode;
  /** The list that this page is an item of. */
  back?: { href: string; text: string };
  /** For a single form. */
  narrow?: boolean;
  children?: ReactNode;
}

/** A section's page: a heading above a stack of panels. */
export function Page({ title, lead, actions, back, narrow, children }: PageProps) {
  return (
    <main id="main" tabIndex={-1} className={`${css.roomy} ${css.page}`} data-narrow={narrow}>
      <div className={css.head}>
        <div>
          {back && (
            <a className={css.back} href={back.href}>
              ← {back.text}
            </a>
          )}
          <h2>{title}</h2>
          {lead && <p>{lead}</p>}
        </div>
        {actions && <Row>{actions}</Row>}
      </div>
      {children}
    </main>
  );
}

/** Side by side where there is room: equal columns, or a narrow one at the `aside` end. */
export const Columns = ({ aside, children }: { aside?: 'start' | 'end'; children: ReactNode }) => (
  <div className={css.columns} data-aside={aside}>
    {children}
  </div>
);

export const Stack = ({ children }: { children: ReactNode }) => <div className={css.stack}>{children}</div>;

export const Row = ({ children }: { children: ReactNode }) => <div className={css.row}>{children}</div>;

/** A panel's content with its margins. Tables, forms, charts and notes bring their own. */
export const Body = ({ children }: { children: ReactNode }) => <div className={css.body}>{children}</div>;

export const Note = ({ children }: { children: ReactNode }) => <p className={css.note}>{children}</p>;

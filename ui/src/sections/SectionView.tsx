import { createElement, lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import css from '../screens/desk/desk.module.css';
import { Empty } from '../screens/shared/Empty';
import { obstacleOf, SECTIONS } from './registry';
import { useVisitor } from './useVisitor';

const VIEWS = new Map(
  [...SECTIONS].map(([name, { load }]) => [name, lazy(async () => ({ default: await load() }))] as const),
);

const LOADING = <main className={css.opening} aria-busy />;

/** A section, or why it cannot be shown. It is mounted afresh when its service returns, and so reloads what it has missed. */
export function SectionView({ name }: { name: string }) {
  const { t } = useTranslation();
  const obstacle = obstacleOf(SECTIONS.get(name)!, useVisitor());
  if (obstacle === 'loading') return LOADING;
  if (obstacle) {
    return (
      <main className={css.opening} data-testid="section-obstacle">
        <Empty>{t(`sections.${obstacle}`)}</Empty>
      </main>
    );
  }
  return <Suspense fallback={LOADING}>{createElement(VIEWS.get(name)!)}</Suspense>;
}

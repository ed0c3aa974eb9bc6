import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useExchange } from '../../services/context';
import { Empty } from './Empty';

/** What a contract's panel waits for. At a venue without contracts it would wait for ever, and says that instead. */
export function Waiting({ children }: { children: string }) {
  const { t } = useTranslation();
  const hasNone = useStore(useExchange().instruments.store, ({ loaded, selected }) => loaded && !selected);
  return <Empty>{hasNone ? t('instruments.none') : children}</Empty>;
}

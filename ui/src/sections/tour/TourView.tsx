import { Page } from '../../kit';
import { useTranslated } from '../section';
import section from './section';

/** The demo's first page. */
export function TourView() {
  return <Page title={useTranslated(section.title)} />;
}

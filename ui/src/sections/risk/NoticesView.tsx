import { Loaded, Page, usePolled } from '../../kit';
import { Guarantees } from './Guarantees';
import { Changes, Contributions, Listing } from './parts';
import { percent, type Notices } from './report';
import { useTexts } from './texts';

const PAUSE_MS = 10_000;

/** What is about to change for the account. */
export function NoticesView() {
  const texts = useTexts();
  return (
    <Page title={texts.notices} lead={texts.noticesLead}>
      <Loaded answer={usePolled<Notices>('private/risk.get_notices', {}, PAUSE_MS)}>
        {({ announced, contributions, scan_ranges }) => (
          <>
            <Changes title={texts.announced} rows={announced} empty={texts.noNotices} />
            {contributions.length > 0 && <Contributions rows={contributions} />}
            <Listing
              title={texts.margin}
              rows={Object.entries(scan_ranges)}
              cells={{ product: ([code]) => code, scan_range: ([, range]) => percent(range) }}
            />
          </>
        )}
      </Loaded>
      <Guarantees />
    </Page>
  );
}

import { Empty, Loaded, Page, Tiles, usePolled } from '../../kit';
import { useFormat } from '../../format/useFormat';
import { compareProducts } from '../../services/instruments/Instrument';
import { PagesBelow } from '../PagesBelow';
import { useTranslated } from '../section';
import { useRoute } from '../useRoute';
import { BarometerPanel } from './BarometerPanel';
import { IndexPanels, SLOW_MS, type Index } from './IndexPanels';
import { RegionsPanel } from './RegionsPanel';
import { TEXTS } from './texts';

const DECIMALS = { gpu_hour: 2, mwh: 2, core_hour: 4, million_tokens: 4 };

/** What anybody may see: the indices with their curves and forecasts, and the compute market by region. */
export function MarketsView() {
  const texts = useTranslated(TEXTS);
  const [page, product] = useRoute();
  return page === 'supply' ? (
    <Page title={texts.supplyTitle} lead={texts.supplyLead}>
      <RegionsPanel />
    </Page>
  ) : (
    <Page title={texts.indices} lead={texts.indicesLead}>
      <Indices product={product} />
      <PagesBelow />
    </Page>
  );
}

function Indices({ product }: { product?: string }) {
  const texts = useTranslated(TEXTS);
  const format = useFormat();
  const answer = usePolled<Index[]>('public/analytics.get_indices', {}, SLOW_MS);
  const indices = answer.value?.toSorted(compareProducts) ?? [];
  const shown = indices.find((each) => each.product === product) ?? indices.find(({ last }) => last) ?? indices[0];
  if (!shown) return <Loaded answer={answer}>{() => <Empty>{texts.noIndices}</Empty>}</Loaded>;
  return (
    <>
      <Tiles
        label={texts.indices}
        chosen={shown.product}
        onChoose={(name) => window.location.replace(`#markets/indices/${name}`)}
        items={indices.map((index) => ({
          name: index.product,
          value: format.decimal(index.last?.price ?? null, DECIMALS[index.unit]),
          unit: index.currency,
          note: texts.units[index.unit],
        }))}
      />
      <IndexPanels key={shown.product} index={shown} />
      {shown.model && shown.unit === 'gpu_hour' && <BarometerPanel model={shown.model} />}
    </>
  );
}

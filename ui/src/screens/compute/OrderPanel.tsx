import { useState } from 'react';
import { readDecimal, readWhole } from '../../format/readNumber';
import { Form, Panel, requestId, Segmented, usePolled, type FieldProps } from '../../kit';
import { askForKey } from '../header/loginStore';
import { useIndexPrice } from '../shared/useFormDefaults';
import { windowOf, type WindowForm } from './bookForm';
import type { Side } from './bookTypes';
import { CommissionNote } from './CommissionNote';
import type { Fleet, Lease, WholePrice } from './types';
import { useGrid } from './useGrid';
import { WholePriceNote } from './WholePriceNote';

interface OrderPanelProps {
  form: WindowForm;
  onChange: (form: WindowForm) => void;
  currency: string;
}

/** The account's leases of a model and its clusters, by the parameters that name each in an offer. */
function useSources(model: string, wanted: boolean): Record<string, string> {
  const { t } = useGrid();
  const leases = usePolled<Lease[]>('private/grid.get_live_leases', wanted ? {} : null).value ?? [];
  const clusters = usePolled<Fleet>('private/grid.get_fleet', wanted ? {} : null).value?.clusters ?? [];
  return Object.fromEntries([
    ...leases
      .filter((lease) => lease.model === model.toUpperCase())
      .map(
        ({ lease_id, gpus }) => [JSON.stringify({ lease_id }), `${t.lease} ${lease_id}: ${gpus} × ${model}`] as const,
      ),
    ...clusters.map(({ cluster_id, name }) => [JSON.stringify({ cluster_id, model }), name] as const),
  ]);
}

/** Chooses the window, and bids or offers in it. */
export function OrderPanel({ form, onChange, currency }: OrderPanelProps) {
  const { t, b, money, call, allow, signedIn, mayTrade } = useGrid();
  const [typed, setTyped] = useState<{ side: Side; gpus: string; price?: string }>({ side: 'buy', gpus: '8' });
  const order = { price: String(useIndexPrice(form.model) ?? ''), ...typed };
  const buys = order.side === 'buy';
  const sources = useSources(form.model, signedIn && !buys);
  const window = windowOf(form);
  const gpus = readWhole(order.gpus);
  const price = readDecimal(order.price);
  const total = window && gpus && price ? Number((gpus * window.hours * price).toFixed(6)) : undefined;
  const bid =
    signedIn && buys && window && total
      ? { kind: 'lease', total, start_s: window.start_s, end_s: window.start_s + window.hours * 3600 }
      : null;
  const wholePrice = usePolled<WholePrice>('private/grid.get_whole_price', bid).value;

  const place = async ({ source, whole, joined }: Record<string, string>) => {
    if (!signedIn || !window || !total) {
      askForKey();
      return false;
    }
    const { model, ...hours } = window;
    const terms = { ...hours, gpus, price, all_or_nothing: !!whole, request_id: requestId() };
    if (!buys) return call('sell', { ...terms, ...(JSON.parse(source!) as object) });
    await allow(total);
    return call('buy', { ...terms, model, one_interconnect: !!joined });
  };
  const ofWindow = (name: keyof WindowForm, label: string): FieldProps => ({
    name,
    label,
    value: form[name],
    onChange: (value) => onChange({ ...form, [name]: value }),
  });
  const ofOrder = (name: 'gpus' | 'price', label: string): FieldProps => ({
    name,
    label,
    value: order[name],
    onChange: (value) => setTyped({ ...typed, [name]: value }),
  });
  const box = (name: string, label: string): FieldProps => ({ name, label, type: 'checkbox', required: false });
  const source = { name: 'source', label: b.source, options: { '': b.noSource, ...sources }, wide: true };
  return (
    <Panel title={b.order}>
      <Form
        top={
          <Segmented
            label={b.side}
            value={order.side}
            onChange={(side) => setTyped({ ...typed, side })}
            options={(['buy', 'sell'] as const).map((value) => ({ value, text: b[value] }))}
          />
        }
        fields={[
          ofWindow('model', t.model),
          ofWindow('nodeGpus', b.nodeGpus),
          { ...ofWindow('start', t.start), type: 'datetime-local', wide: true },
          ofWindow('hours', t.hours),
          ofOrder('gpus', t.gpus),
          { ...ofOrder('price', `${t.eachHour} (${currency})`), wide: true },
          ...(buys ? [] : [source]),
          box('whole', b.wholeOnly),
          ...(buys ? [box('joined', b.oneInterconnect)] : []),
        ]}
        submit={buys ? b.placeBid(total ? `${money(total)} ${currency}` : '') : b.placeOffer}
        disabled={signedIn && (!total || !mayTrade)}
        done={b.sent}
        onSubmit={place}
      >
        <WholePriceNote price={wholePrice} />
        <CommissionNote />
      </Form>
    </Panel>
  );
}

import { useEffect, useEffectEvent, useState } from 'react';
import { messageOf, pathOf, Unanswered, usePolled, type BrokerClient, type Detail, type Order } from './api';

type Path = 'orders' | 'exercises';
type Terms = { client: string } & Record<string, unknown>;

const ID_FIELDS = { orders: 'client_order_id', exercises: 'reference' };

const newId = () => `web-${Date.now().toString(36)}`;

/** Sends orders and exercises. One whose answer was lost keeps its id for a repeat, and a lost order is looked up meanwhile. */
export function useTicketCommands(broker: BrokerClient, onOrder: (order: Order) => void) {
  const [rejection, setRejection] = useState('');
  const [lost, setLost] = useState<{ path: Path; terms: Terms; id: string }>();
  const lookup = lost?.path === 'orders' ? pathOf({ client: lost.terms.client, client_order_id: lost.id }) : null;
  const found = usePolled<Detail>(broker, lookup).value?.order;
  const [recovered, setRecovered] = useState<Order>();
  if (found) {
    setLost(undefined);
    setRecovered(found);
  }
  const onRecovered = useEffectEvent(onOrder);
  useEffect(() => {
    if (recovered) onRecovered(recovered);
  }, [recovered]);

  const post = async (path: Path, terms: Terms) => {
    const isRepeat = lost?.path === path && JSON.stringify(lost.terms) === JSON.stringify(terms);
    const id = isRepeat ? lost.id : newId();
    setRejection('');
    try {
      const answer = await broker.call<Order>('POST', path, { [ID_FIELDS[path]]: id, ...terms });
      setLost(undefined);
      if (path === 'orders') onOrder(answer);
    } catch (problem) {
      if (problem instanceof Unanswered) setLost({ path, terms, id });
      else setRejection(messageOf(problem));
    }
  };
  return { post, rejection, isUnknown: lost !== undefined };
}

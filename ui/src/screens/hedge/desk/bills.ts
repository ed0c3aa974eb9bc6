import type { useExchange } from '../../../services/context';

type Api = ReturnType<typeof useExchange>['api'];

/** What a gateway passes on in one request. */
const MAX_BYTES = 8 << 20;
/** No export compresses to the limit from more than this. */
const MAX_PLAIN_BYTES = 1 << 30;

/** Compresses text. Parquet, gzip and workbooks are compressed already. */
async function packed(file: File): Promise<Blob> {
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 4).arrayBuffer()));
  if (['PAR1', '\x1f\x8b', 'PK\x03\x04'].some((mark) => start.startsWith(mark))) return file;
  return new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).blob();
}

/** Has the venue read each file, and returns their monthly sums, which other methods take as they are. */
export async function readBills(api: Api, files: File[], tooLarge: string): Promise<object[]> {
  const bills: object[] = [];
  for (const file of files) {
    const body = file.size > MAX_PLAIN_BYTES ? file : await packed(file);
    if (body.size > MAX_BYTES) throw new Error(`${file.name}: ${tooLarge}`);
    const { ticket } = await api.call<{ ticket: string }>('private/analytics.get_bill_ticket', {});
    const answer = await fetch('/data/analytics/bill', { method: 'PUT', headers: { 'Calx-Ticket': ticket }, body });
    if (!answer.ok) throw new Error(`${file.name}: ${await answer.text()}`);
    bills.push((await answer.json()) as object);
  }
  return bills;
}

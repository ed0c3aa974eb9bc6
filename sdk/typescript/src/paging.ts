type Fields = Record<string, unknown>;

/** The rows of a page, and the parameters of the next page if there is one. The API has three ways to page. */
export function turnPage(params: Fields, page: unknown): { rows: unknown[]; next?: Fields } {
  const fields = page as Fields;
  const rows: unknown[] = Array.isArray(page) ? page : (Object.values(fields).find(Array.isArray) ?? []);
  const offset = Number(params.offset ?? 0);
  if (Array.isArray(page) || 'count' in fields) {
    const isFull = rows.length > 0 && rows.length >= Number(params.count ?? 1);
    return { rows, next: isFull ? { ...params, offset: offset + rows.length } : undefined };
  }
  const continuation = fields.continuation ?? 'none';
  if (continuation !== 'none') return { rows, next: { ...params, continuation } };
  if (!fields.has_more || rows.length === 0) return { rows };
  // Trades go on from the last one's time, so the gateway may forget older ones meanwhile.
  const times = rows.map((row) => (row as Fields).timestamp);
  const lastMs = times.at(-1);
  const bound = isAscending(params) ? 'start_timestamp' : 'end_timestamp';
  const seen = (params[bound] === lastMs ? offset : 0) + times.filter((ms) => ms === lastMs).length;
  return { rows, next: { ...params, [bound]: lastMs, offset: seen } };
}

function isAscending({ sorting, start_timestamp, start_seq, start_id }: Fields): boolean {
  return sorting === 'asc' || (sorting !== 'desc' && (start_timestamp ?? start_seq ?? start_id) !== undefined);
}

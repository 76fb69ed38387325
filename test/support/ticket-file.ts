// Uploads a file of tickets over HTTP.
import { randomUUID } from 'node:crypto';

export async function uploadTickets(
  url: string,
  token: string | undefined,
  query: string,
  lines: readonly string[] | Buffer,
  more: object = {},
) {
  const headers = {
    authorization: `Bearer ${token}`,
    'idempotency-key': randomUUID(),
    'content-type': 'text/csv',
    ...more,
  };
  const body = Buffer.isBuffer(lines) ? new Uint8Array(lines) : lines.join('\r\n');
  const response = await fetch(`${url}/ticket-files?${query}`, { method: 'POST', body, headers });
  return (await response.json()) as Record<string, unknown>;
}

import { hash } from 'node:crypto';
import { slugify } from '#web/kit/slugify.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';

/**
 * Derives a new protocol's code from its title, never reusing an earlier protocol's code.
 * @param formKey the form's idempotency key, so that submitting it twice gives the same code
 */
export function deriveProtocolCode({ milestone }: GovernanceTables, title: string, formKey: string): string {
  const code = slugify(title);
  const isFree = code !== '' && milestone.list({ where: { about: code }, limit: 1 }).rows.length === 0;
  return isFree ? code : `${code || 'protocol'}-${hash('sha256', formKey).slice(0, 4)}`;
}

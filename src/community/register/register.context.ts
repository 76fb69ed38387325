// Loads the state that the decisions in register.handlers.ts need.
import type { Load } from '#runtime';
import { communityView } from '../directory/community.view.ts';
import { holdsRole, membership, memberStream, type Membership } from '../membership/membership.ts';
import { officeDecider, officeStream } from '../membership/office.ts';
import { importStagingFold, partStream, type Register, type StagedRow } from './register.ts';

/** `none` is the status of a member who exists only through a register. */
const STRIKABLE: readonly Membership['status'][] = ['none', 'member', 'suspended'];

/**
 * The next part's rows that still applied when the import was confirmed: new people who were not yet members, and
 * existing members to rename or strike off.
 */
export async function loadNextImportRows({ last }: Register, load: Load): Promise<readonly StagedRow[]> {
  if (last?.confirmedAt === undefined) return [];
  const staged = load(importStagingFold, partStream(last.import, last.entered));
  // A missing member may have left while the import waited for objections.
  const hasGone = (person: string): boolean => !STRIKABLE.includes(load(membership, memberStream(person)).status);
  const rows = staged.rows.filter(({ person, change }) => change !== 'missing' || !hasGone(person));
  return load.closedSet(communityView, last.confirmedAt, ({ member }) =>
    rows.filter(({ person, change }) => isChangeStillNeeded(change, member.get(person))),
  );
}

function isChangeStillNeeded(
  change: StagedRow['change'],
  row: { readonly status: string; readonly endsAt: unknown } | undefined,
): boolean {
  if (change === 'missing') return row?.status === 'member' && row.endsAt === null;
  return (change === 'renamed') === (row !== undefined);
}

/** Counts the stewards who back the proposed import, including the sender, and all stewards. */
export const countImportSupport = ({ last }: Register, actor: string, load: Load) => ({
  wantedBy: [...(last?.by ?? []), actor].filter((one) => holdsRole(load(membership, memberStream(one)), 'steward'))
    .length,
  stewards: load(officeDecider, officeStream('steward')).length,
});

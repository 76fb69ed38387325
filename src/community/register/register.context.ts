// Loads the state that the import's command handlers pass to the decider.
import type { Fold } from '#kernel';
import type { Load } from '#runtime';
import type { PersonErased } from '../directory/erasure.events.ts';
import { communityView } from '../directory/community.view.ts';
import { holdsRole, membership, memberStream, type MembershipEvent, type Membership } from '../directory/membership.ts';
import { officeDecider, officeStream } from '../directory/office.ts';
import { everybodyNamed, importStagingFold, partStream, type Register, type StagedRow } from './register.ts';

/** The statuses of members who can be struck off. An imported member who has never signed in has the status `none`. */
const STRIKABLE: readonly Membership['status'][] = ['none', 'member', 'suspended'];

/** Whether somebody is struck off, and has not been erased or applied again while their readmission waited. */
const struckOffFold: Fold<MembershipEvent | PersonErased, boolean> = {
  name: 'struck-off',
  initial: false,
  evolve(state, { type, data }) {
    if (type === 'MemberLeft') return data.because !== undefined;
    if (type === 'PersonErased' || type === 'MembershipApplied' || type === 'MemberReadmitted') return false;
    return state;
  },
};

/**
 * Loads the rows of the import's next part. It drops rows that were already obsolete when the import was confirmed,
 * such as a new person who had become a member by then.
 */
export async function loadNextImportRows({ last }: Register, load: Load): Promise<readonly StagedRow[]> {
  if (last?.confirmedAt === undefined) return [];
  if (last.named) {
    const { returning = [] } = last.named;
    const mayEnter = ({ person }: StagedRow) =>
      !returning.includes(person) || load(struckOffFold, memberStream(person));
    return everybodyNamed(last.named).filter(mayEnter);
  }
  const staged = load(importStagingFold, partStream(last.import, last.entered));
  // A missing member may have left while the import waited for objections.
  const hasLeftCommunity = (person: string): boolean =>
    !STRIKABLE.includes(load(membership, memberStream(person)).status);
  const rows = staged.rows.filter(({ person, change }) => change !== 'missing' || !hasLeftCommunity(person));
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

/**
 * Counts the stewards who support the proposed import, including the sender (`wantedBy`), and the total number of
 * stewards.
 */
export const countImportSupport = ({ last }: Register, actor: string, load: Load) => ({
  wantedBy: [...(last?.by ?? []), actor].filter((one) => holdsRole(load(membership, memberStream(one)), 'steward'))
    .length,
  stewards: load(officeDecider, officeStream('steward')).length,
});

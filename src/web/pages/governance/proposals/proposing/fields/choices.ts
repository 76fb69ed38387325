// Loads the materials, parties, members and rules that a proposal can refer to.
import { holdsView, materialCustodyView, type HoldTables } from '#custody';
import { loadMaterialNames, loadPartyNames } from '#web/pages/custody/names/known-names.ts';
import { isUuid } from '#kernel';
import type { ReaderOf } from '#runtime';
import { searchMembers, listActiveParties, type Named } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import type { KnownNames } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';

/** The field that narrows a long list of members. */
export const SEARCH = 'search';

export interface Choices {
  readonly materials: readonly Named[];
  /** The outside parties, including carriers. */
  readonly outsiders: readonly Named[];
  readonly members: readonly Named[];
  /** What the name of a new material or party may mean. */
  readonly known: Readonly<Record<'material' | 'party', KnownNames>>;
  readonly governance: GovernanceTables;
  readonly mandates: ReaderOf<typeof mandatesView.tables>;
  readonly holds: HoldTables;
}

/** The members to offer in the form: those who match the search, plus any who are already selected. */
async function loadMemberChoices(visit: Visit, typed: ReadonlyMap<string, string>): Promise<readonly Named[]> {
  const found = await searchMembers(visit, typed.get(SEARCH)?.trim() || undefined);
  const chosen = [...new Set(typed.values())].filter(
    (id) => isUuid(id) && visit.people.member.get(id)?.status === 'member' && found.every((one) => one.id !== id),
  );
  return [...found, ...chosen.map((id) => ({ id, name: visit.name(id) }))];
}

export async function loadProposalChoices(visit: Visit, typed: ReadonlyMap<string, string>): Promise<Choices> {
  const [custody, governance, mandates, holds, members] = await Promise.all([
    visit.read(materialCustodyView),
    visit.read(protocolStatusView),
    visit.read(mandatesView),
    visit.read(holdsView),
    loadMemberChoices(visit, typed),
  ]);
  return {
    materials: sortByName([...custody.material.scan()].map(({ key, name }) => ({ id: key, name }))),
    outsiders: [...listActiveParties(visit, 'carrier'), ...listActiveParties(visit, 'external')],
    members: sortByName(members),
    known: { material: await loadMaterialNames(visit), party: await loadPartyNames(visit) },
    governance,
    mandates,
    holds,
  };
}

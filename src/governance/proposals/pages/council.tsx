// What pages say about the council: that it decides, how each councillor voted, and the ways back to the members.
import { isForCouncil, listCouncillors } from '#community';

import { ButtonLink } from '#web/kit/button-link.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import { checkCouncilSize, whyCouncilCannotDecide, curbsCouncil } from '../../proposal-state/council.ts';
import { readCouncilRecord } from '../../protocol-status/council.queries.ts';
import { ballotOf, type GovernanceTables, type ProposalRow } from '../../protocol-status/protocol-status.queries.ts';
import { awaitsVote } from '../../room/room.queries.ts';
import { choiceInWords } from '../../voting/pages/voters.ts';
import type { AllowedProposalActions } from '../possible.ts';
import { mayPropose, newProposalPath } from './proposing/links.ts';
import { mandatesView } from '../../mandates/mandates.view.ts';
import type { ComponentChildren } from 'preact';
import { isOutsider } from '#web/kit/members.ts';
import { readsCommunity } from '#kernel';

export function WhoDecides({ visit, row }: { readonly visit: Visit; readonly row: ProposalRow }) {
  const { council } = visit.words;
  if (!isForCouncil(row)) return null;
  return (
    <p>
      <b>{row.certificate === null ? council.decides : council.voted}</b>
    </p>
  );
}

/** For members, since ballots are theirs to read. */
export function renderCouncilVotes(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  if (!row.councillors || !readsCommunity(visit.viewer)) return undefined;
  const { notYet, didNot } = visit.words.council;
  const votes = row.councillors.map((person) => {
    const ballot = ballotOf(tables, row, person);
    const without = row.pollsClosedAt === null ? notYet : didNot;
    return { name: visit.capitalisedName(person), said: ballot ? choiceInWords(visit, row, ballot.choice) : without };
  });
  return (
    <List>
      {votes
        .toSorted((a, b) => a.name.localeCompare(b.name, visit.say.language))
        .map(({ name, said }) => (
          <ListItem title={name}>
            <span class="soft">{said}</span>
          </ListItem>
        ))}
    </List>
  );
}

/** @param ending the kind and subject of the proposal that would end the decision */
export const AskMembersButton = ({
  visit,
  ending,
}: {
  readonly visit: Visit;
  readonly ending: Readonly<Record<string, string>>;
}) => (
  <ButtonLink variant="secondary" href={newProposalPath({ ...ending, decidedBy: 'members' })}>
    {visit.words.council.askMembers}
  </ButtonLink>
);

/** Undefined unless the proposal's protocol or barrier is still in force. A resolution has its own buttons. */
async function findEnding(visit: Visit, tables: GovernanceTables, { key, protocol }: ProposalRow) {
  if (protocol !== null && tables.protocol.get(protocol)?.proposal === key)
    return { kind: 'repeal-protocol', protocol };
  const barrier = (await visit.read(mandatesView)).barrier.get(key);
  return barrier?.state === 'raised' ? { kind: 'lift-barrier', barrier: key } : undefined;
}

async function renderEndOffer(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  const ending = isForCouncil(row) && mayPropose(visit) && (await findEnding(visit, tables, row));
  return (
    ending && (
      <section>
        <p>{visit.words.council.lastWord}</p>
        <div class="acts">
          <AskMembersButton visit={visit} ending={ending} />
        </div>
      </section>
    )
  );
}

/** The members may have taken its powers or its subject since it was written, or stewards may have left. */
function renderBeyondCouncil(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  possible: AllowedProposalActions,
) {
  const { people, now, words } = visit;
  if (!isForCouncil(row) || !awaitsVote(row)) return undefined;
  const isExternal = (id: string): boolean => isOutsider(visit, id);
  const obstacle =
    whyCouncilCannotDecide(row, readCouncilRecord(tables), { now, isExternal }) ??
    checkCouncilSize(row, listCouncillors(people, now));
  const rewriting = possible.rebase ? 'rebase' : possible.revise ? 'revisions' : possible.amend && 'amendments';
  return (
    obstacle && (
      <section class="yours">
        <p>{words.refusals(obstacle.name)}</p>
        {rewriting && (
          <ButtonLink href={`/proposals/${row.key}/${rewriting}?decidedBy=members`}>
            {words.council.toMembers}
          </ButtonLink>
        )}
      </section>
    )
  );
}

export interface CouncilParts {
  /** True if the proposal would change or end a council's decision, or take powers from the council. */
  readonly isCurbed: boolean;
  /** Says why the council cannot decide a text that waits for it, and offers the members instead. */
  readonly obstacle: ComponentChildren;
  readonly votes: ComponentChildren;
  readonly endOffer: ComponentChildren;
}

export const renderCouncilParts = async (
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  possible: AllowedProposalActions,
): Promise<CouncilParts> => ({
  isCurbed: curbsCouncil(row, readCouncilRecord(tables)),
  obstacle: renderBeyondCouncil(visit, tables, row, possible),
  votes: renderCouncilVotes(visit, tables, row),
  endOffer: await renderEndOffer(visit, tables, row),
});

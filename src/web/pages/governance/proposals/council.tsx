// What pages say about the council: that it decides, how each councillor voted, and the ways back to the members.
import { isForCouncil, listCouncillors, MIN_COUNCILLORS, requiredSponsors } from '#community';

import { successorPath } from '#web/pages/community/membership/held-role.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import {
  checkCouncilSize,
  whyCouncilCannotDecide,
  curbsCouncil,
  couldLeaversHaveCarried,
} from '#governance/proposal-state/council.ts';
import {
  listCouncillorLines,
  readCouncilRecord,
  type CouncillorLine,
} from '#governance/protocol-status/council.queries.ts';
import { type GovernanceTables, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { listCertifiedRounds } from '#governance/protocol-status/votes.queries.ts';
import { awaitsVote } from '#governance/room/room.queries.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import { mayPropose, newProposalPath } from './proposing/links.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import type { ComponentChildren } from 'preact';
import { isOutsider } from '#web/kit/members.ts';
import { readsCommunity, type Rejection } from '#kernel';

export function WhoDecides({ visit, row }: { readonly visit: Visit; readonly row: ProposalRow }) {
  const { council } = visit.words;
  if (!isForCouncil(row)) return null;
  return (
    <p>
      <b>{row.atTable ? visit.words.councilTable.voted : row.certificate === null ? council.decides : council.voted}</b>
    </p>
  );
}

export const describeCouncillorVote = ({ words }: Visit, { vote, isDisowned }: CouncillorLine): string =>
  isDisowned ? words.councilTable.disownedMark({ mark: words.council.votes[vote] }) : words.council.votes[vote];

export function CouncillorVotes({
  visit,
  lines,
}: {
  readonly visit: Visit;
  readonly lines: readonly CouncillorLine[];
}) {
  return (
    <List>
      {lines
        .map((line) => ({ name: visit.capitalisedName(line.person), said: describeCouncillorVote(visit, line) }))
        .toSorted((a, b) => a.name.localeCompare(b.name, visit.say.language))
        .map(({ name, said }) => (
          <ListItem title={name}>
            <span class="soft">{said}</span>
          </ListItem>
        ))}
    </List>
  );
}

/** For members, since ballots are theirs to read. */
export const renderCouncilVotes = (visit: Visit, tables: GovernanceTables, row: ProposalRow) =>
  row.councillors && readsCommunity(visit.viewer) ? (
    <CouncillorVotes visit={visit} lines={listCouncillorLines(tables, row, visit)} />
  ) : undefined;

/** @param row the proposal as it stood when its vote was counted */
export function hasReturnedForLeavers(visit: Visit, tables: GovernanceTables, row: ProposalRow): boolean {
  const leavers = listCouncillorLines(tables, row, visit).filter(({ vote }) => vote === 'left-office');
  return (
    row.certificate !== null &&
    couldLeaversHaveCarried(row.certificate, leavers.length) &&
    tables.proposal.get(row.key)?.frozenAt !== row.frozenAt
  );
}

/** A vote that returned to discussion leaves no result on the page. One in a room has its own section. */
function renderReturnedVote(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  const vote = awaitsVote(row) && row.round > 0 ? listCertifiedRounds(tables, row.key).at(-1) : undefined;
  if (!vote || vote.room !== null || vote.round !== row.round || !hasReturnedForLeavers(visit, tables, vote))
    return undefined;
  const { result } = visit.words.room;
  return (
    <Section title={result.undecided}>
      <p>
        {visit.words.council.leaversCouldHaveCarried} {result.returned}
      </p>
      {renderCouncilVotes(visit, tables, vote)}
    </Section>
  );
}

/** Names the stewards whose terms have run out, and offers the election that would seat a council again. */
export function TooFewCouncillors({ visit }: { readonly visit: Visit }) {
  const { people, now, words } = visit;
  const stayingOn = [...people.role.scan({ role: 'steward' })].filter(({ until }) => until !== null && until <= now);
  const names = readsCommunity(visit.viewer)
    ? visit.say.list(stayingOn.map(({ person }) => visit.name(person)).toSorted())
    : '';
  const seats = Math.max(MIN_COUNCILLORS - listCouncillors(people, now).length, stayingOn.length);
  return (
    <>
      <p>{stayingOn.length > 0 ? words.council.termsOver({ names, count: stayingOn.length }) : words.council.tooFew}</p>
      {mayPropose(visit) && (
        <p class="acts no-print">
          <ButtonLink variant="secondary" href={`${successorPath('steward')}&seats=${seats}`}>
            {words.decisions.elections.terms.call}
          </ButtonLink>
        </p>
      )}
    </>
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
        <p>{visit.words.council.lastWord({ needed: requiredSponsors(visit.community?.rules ?? {}) })}</p>
        <div class="acts">
          <AskMembersButton visit={visit} ending={ending} />
        </div>
      </section>
    )
  );
}

/** The members may have taken its powers or its subject since it was written, or stewards may have left. */
export function findCouncilObstacle(visit: Visit, tables: GovernanceTables, row: ProposalRow): Rejection | undefined {
  const { people, now } = visit;
  if (!isForCouncil(row) || !awaitsVote(row)) return undefined;
  const isExternal = (id: string): boolean => isOutsider(visit, id);
  return (
    whyCouncilCannotDecide(row, readCouncilRecord(tables), { now, isExternal }) ??
    checkCouncilSize(row, listCouncillors(people, now))
  );
}

function renderBeyondCouncil(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  possible: AllowedProposalActions,
) {
  const { words } = visit;
  const obstacle = findCouncilObstacle(visit, tables, row);
  const rewriting = possible.rebase ? 'rebase' : possible.revise ? 'revisions' : possible.amend && 'amendments';
  return (
    obstacle && (
      <section class="yours">
        {obstacle.name === 'CouncilTooSmall' ? (
          <TooFewCouncillors visit={visit} />
        ) : (
          <p>{words.refusals(obstacle.name)}</p>
        )}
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
  /** Says who left, if that is why the last vote decided nothing. */
  readonly returned: ComponentChildren;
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
  returned: renderReturnedVote(visit, tables, row),
});

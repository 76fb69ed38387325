// Names the voters whom one steward admitted alone, at the first vote that they can take part in.
import { admissionsOf, isOnRoll, listSoleAdmissions, isForCouncil } from '#community';
import { msOf } from '#kernel';
import { Folded } from '#web/kit/folded.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

/** The latest votes to search for one that was called before this one. */
const MAX_VOTES = 50;
/** More names per steward would push the button that opens the vote off a phone's screen. */
const MAX_UNFOLDED = 5;

/** Returns a function that says who is on a vote's roll. If the vote has not been called, it assumes a call now. */
export function createRollTest(
  visit: Visit,
  {
    frozenAt,
    frozenTime,
    membershipBeforeFreeze,
  }: Pick<ProposalRow, 'frozenAt' | 'frozenTime' | 'membershipBeforeFreeze'>,
) {
  const freeze = { position: frozenAt ?? visit.position, time: msOf(frozenTime ?? visit.now) };
  const wait = membershipBeforeFreeze ?? visit.community?.rules.membershipBeforeFreeze ?? {};
  return (person: string): boolean => isOnRoll({ admissions: admissionsOf(visit.people, person) }, freeze, wait);
}

function listNewVoters(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  const isOnThisRoll = createRollTest(visit, row);
  const onRoll = listSoleAdmissions(visit.people).filter(({ person }) => isOnThisRoll(person));
  if (onRoll.length === 0) return [];
  const previous = tables.vote
    .list({ order: 'newest', limit: MAX_VOTES })
    .rows.flatMap(({ proposal, council }) => (!council && tables.proposal.get(proposal)) || [])
    .find(({ frozenAt }) => frozenAt !== null && frozenAt < (row.frozenAt ?? Infinity));
  const wasOnPreviousRoll = previous && createRollTest(visit, previous);
  return onRoll.filter(({ person }) => !wasOnPreviousRoll?.(person));
}

function renderAdmittedBy(visit: Visit, by: string, admitted: readonly { readonly person: string }[]) {
  const { decisions, today } = visit.words;
  const steward = visit.capitalisedName(by);
  const names = visit.say.list(admitted.map(({ person }) => visit.name(person)));
  if (admitted.length <= MAX_UNFOLDED) return <p>{decisions.calling.newVoters.admitted({ steward, names })}</p>;
  return (
    <Folded label={today.news.admittedAlone({ steward, count: admitted.length })}>
      <p>{names}</p>
    </Folded>
  );
}

/**
 * Shown to whoever can call the vote. The steward who admitted these voters might call it, so all stewards also see
 * this while the vote runs.
 */
export function renderNewVoters(visit: Visit, tables: GovernanceTables, row: ProposalRow, mayCall: boolean) {
  const isUnderWay = row.state === 'frozen' || row.state === 'voting';
  if (isForCouncil(row)) return undefined;
  const voters = mayCall || (isUnderWay && visit.actsAs('steward')) ? listNewVoters(visit, tables, row) : [];
  if (voters.length === 0) return undefined;
  return (
    <Section title={visit.words.decisions.calling.newVoters.title}>
      {Array.from(
        Map.groupBy(voters, ({ by }) => by),
        ([steward, admitted]) => renderAdmittedBy(visit, steward, admitted),
      )}
    </Section>
  );
}

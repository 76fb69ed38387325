// What a proposal's page says about members without a sign-in, and the page on which a steward enters the ballot of one.
import { compareNames } from '#engine/kernel/names';
import { maySee, msOfDuration } from '#kernel';
import { takeMatching } from '#runtime';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { isUnconfirmed, WITHOUT_SIGN_IN, WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { formatNames } from '#web/kit/members.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';
import {
  ballotOf,
  currentVoteKey,
  isVotingOpen,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { BallotFields } from '../../voting/ballot.tsx';
import { choiceInWords, describeBallot } from '../../voting/voters.ts';
import { ballotKey } from '#governance/voting/vote-key.ts';
import { SubpageHeading } from '../heading.tsx';
import {
  canStaffStation,
  canVoteOnPaper,
  couldEnterBallots,
  dependsOnStewards,
  entryPath,
  listDependants,
  listEnteringStewards,
  MAX_NAMED,
  mayEnterBallots,
} from './entering.ts';
import { isForCouncil } from '#community';

interface VoteProps {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly row: ProposalRow;
}

/** Why members without a sign-in could not vote if the vote were called now. Undefined if they could. */
function whyUnableToVote(visit: Visit, row: ProposalRow, isAtMeeting: boolean): string | undefined {
  const { unable, tooFew } = visit.words.polling.entering;
  const rules = visit.community?.rules;
  if (!rules || couldEnterBallots(visit, row, rules)) return undefined;
  if (!isAtMeeting && msOfDuration(rules.canvass ?? {}) > 0)
    return canStaffStation(visit, row) ? undefined : unable.noOfficers;
  if (expectedPrivacyOf(row, rules) !== 'open') return unable.confidential;
  return rules.enteredBallots ? tooFew({ count: listEnteringStewards(visit, row).length }) : unable.notAllowed;
}

/** @param isAtMeeting set if a meeting is to hold the vote, which then takes no paper ballots */
export function UnableToVoteWarning({
  visit,
  row,
  isAtMeeting = false,
}: Omit<VoteProps, 'tables'> & { readonly isAtMeeting?: boolean }) {
  if (!visit.viewer.member || isForCouncil(row) || !['draft', 'submitted', 'deliberation'].includes(row.state))
    return null;
  const { rows } = visit.people.member.list({ where: WITHOUT_SIGN_IN, limit: MAX_NAMED + 1 });
  const people = rows.map(({ key }) => key);
  if (people.length === 0) return null;
  const { named, remedy, byStewards } = visit.words.polling.entering.unable;
  const why = whyUnableToVote(visit, row, isAtMeeting);
  if (!why) return isAtMeeting ? <p>{byStewards}</p> : null;
  return (
    <section>
      <p>
        {people.length <= MAX_NAMED && <b>{named({ names: formatNames(visit, people) })}</b>} {why} {remedy}
      </p>
      <WithoutSignIn visit={visit} />
    </section>
  );
}

/** Tells a steward who is about to call a vote whose new sign-in would come too late for it. */
export function UnconfirmedWarning({ visit }: Pick<VoteProps, 'visit'>) {
  if (!visit.actsAs('steward')) return null;
  const rows = takeMatching(visit.people.relinking.scan(), MAX_NAMED, (row) => isUnconfirmed(row, visit));
  if (rows.length === 0) return null;
  const people = rows.map(({ key }) => key);
  const { named, why, act } = visit.words.polling.entering.unconfirmed;
  return (
    <section>
      <p>
        <b>{named({ names: formatNames(visit, people), count: people.length })}</b> {why}{' '}
        <a href="/relinkings">{act}</a>
      </p>
    </section>
  );
}

/** Says who cannot cast a ballot in a vote under way. Where they can use paper, only they themselves are told. */
function LeftOutNote({ visit, tables, row }: VoteProps) {
  const { unable } = visit.words.polling.entering;
  if (canVoteOnPaper(visit, row))
    return dependsOnStewards(visit, tables, row, visit.viewer.person ?? '') ? <p>{unable.usePaper}</p> : null;
  const people = listDependants(visit, tables, row);
  if (people.length === 0) return null;
  return (
    <section class="apart">
      <p>
        {people.length < MAX_NAMED && <b>{unable.named({ names: formatNames(visit, people) })}</b>} {unable.tooLate}
      </p>
      <WithoutSignIn visit={visit} />
    </section>
  );
}

/** What a member's ballot says, what waits for a second steward, and what the reader can do about it. */
function Entry({
  visit,
  tables,
  row,
  voter,
  mayEnter,
}: VoteProps & { readonly voter: string; readonly mayEnter: boolean }) {
  const words = visit.words.polling.entering;
  const ballot = ballotOf(tables, row, voter);
  const waiting = tables.unconfirmedBallot.get(ballotKey(currentVoteKey(row), voter));
  const path = entryPath(row.key, voter);
  const notes = [
    ballot ? describeBallot(visit, row, ballot) : !waiting && words.notVoted,
    waiting && words.waits({ choice: choiceInWords(visit, row, waiting.choice), steward: visit.name(waiting.steward) }),
  ].map((note) => note && <small>{note}</small>);
  return (
    <ListItem title={[<b id={voter}>{visit.capitalisedName(voter)}</b>, notes]}>
      {mayEnter && (
        <div class="acts">
          {waiting && waiting.steward !== visit.viewer.person && (
            <ActionButton action={path} values={{ choice: waiting.choice }}>
              {words.confirm}
            </ActionButton>
          )}
          <ButtonLink variant="secondary" href={path} aria-describedby={voter}>
            {ballot || waiting ? words.change : words.enter}
          </ButtonLink>
        </div>
      )}
    </ListItem>
  );
}

export function EnteredBallotsSection(vote: VoteProps) {
  const { visit, tables, row } = vote;
  if (!isVotingOpen(row) || !maySee(visit.viewer, ['community'])) return null;
  if (!row.enteredBallots) return LeftOutNote(vote);
  const voters = listDependants(visit, tables, row).toSorted((a, b) => compareNames(visit.name(a), visit.name(b)));
  if (voters.length === 0) return null;
  const { title, how, who, tooFew } = visit.words.polling.entering;
  const stewards = listEnteringStewards(visit, row);
  const count = stewards.length;
  const mayEnter = mayEnterBallots(visit, row);
  return (
    <Section id="entered" class="procedure" title={title}>
      <p>{count < 2 ? <b>{tooFew({ count })}</b> : `${how} ${who({ names: formatNames(visit, stewards) })}`}</p>
      <div class="roster">
        <List>
          {voters.map((voter) => (
            <Entry {...vote} voter={voter} mayEnter={mayEnter} />
          ))}
        </List>
      </div>
      <WithoutSignIn visit={visit} />
    </Section>
  );
}

export function EntryPage({ visit, row, voter }: Omit<VoteProps, 'tables'> & { readonly voter: string }) {
  const words = visit.words.polling.entering;
  const name = visit.name(voter);
  const proposal = { title: row.title, href: `/proposals/${row.key}` };
  return (
    <div class="slim procedure">
      <SubpageHeading visit={visit} of={proposal} title={words.ballotOf({ name })} />
      <ErrorSummary visit={visit} labels={{ choice: words.asks({ name }), rank: words.asks({ name }) }} />
      {mayEnterBallots(visit, row) && (
        <PostForm action={entryPath(row.key, voter)} class="ballot yours">
          <fieldset>
            <legend>{words.asks({ name })}</legend>
            <BallotFields visit={visit} row={row} chosen={undefined} />
          </fieldset>
          <button class="btn wide tall">{words.submit}</button>
          <p>{words.consequence}</p>
        </PostForm>
      )}
    </div>
  );
}

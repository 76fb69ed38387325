// The list of members without a sign-in in a vote, and the page on which a steward enters the ballot of one.
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import {
  ballotOf,
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '../../../protocol-status/protocol-status.queries.ts';
import { BallotFields } from '../../../voting/pages/ballot.tsx';
import { choiceInWords, describeBallot } from '../../../voting/pages/voters.ts';
import { ballotKey } from '../../../voting/vote-key.ts';
import { SubpageHeading } from '../heading.tsx';
import { dependsOnStewards, entryPath, mayEnterBallots } from './entering.ts';

export interface VoteProps {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly row: ProposalRow;
}

/** What a member's ballot says, what waits for a second steward, and what the reader can do about it. */
function describeEntry({ visit, tables, row }: VoteProps, voter: string) {
  const words = visit.words.polling.entering;
  const ballot = ballotOf(tables, row, voter);
  const waiting = tables.unconfirmedBallot.get(ballotKey(currentVoteKey(row), voter));
  const path = entryPath(row.key, voter);
  const mayEnter = mayEnterBallots(visit, row) && dependsOnStewards(visit, tables, row, voter);
  const lines = [
    ballot && describeBallot(visit, row, ballot),
    waiting && words.waits({ choice: choiceInWords(visit, row, waiting.choice), steward: visit.name(waiting.steward) }),
  ].filter((line) => line !== undefined);
  const confirmation = mayEnter && waiting && waiting.steward !== visit.viewer.person && (
    <ActionButton action={path} values={{ choice: waiting.choice }}>
      {words.confirm}
    </ActionButton>
  );
  return { path, mayEnter, lines, confirmation };
}

export function EntryList({ voters, ...vote }: VoteProps & { readonly voters: readonly string[] }) {
  const { visit } = vote;
  const words = visit.words.polling.entering;
  return (
    <div class="roster">
      <List>
        {voters.map((voter) => {
          const { path, mayEnter, lines, confirmation } = describeEntry(vote, voter);
          const notes = (lines.length > 0 ? lines : [words.notVoted]).map((line) => <small>{line}</small>);
          return (
            <ListItem title={[<b id={voter}>{visit.capitalisedName(voter)}</b>, notes]}>
              {mayEnter && (
                <div class="acts">
                  {confirmation}
                  <ButtonLink variant="secondary" href={path} aria-describedby={voter}>
                    {lines.length > 0 ? words.change : words.enter}
                  </ButtonLink>
                </div>
              )}
            </ListItem>
          );
        })}
      </List>
    </div>
  );
}

export function EntryPage({ voter, ...vote }: VoteProps & { readonly voter: string }) {
  const { visit, row } = vote;
  const words = visit.words.polling.entering;
  const name = visit.name(voter);
  const { path, mayEnter, lines, confirmation } = describeEntry(vote, voter);
  return (
    <div class="slim procedure">
      <SubpageHeading
        visit={visit}
        of={{ title: row.title, href: `/proposals/${row.key}` }}
        title={words.ballotOf({ name })}
      />
      <ErrorSummary visit={visit} labels={{ choice: words.asks({ name }), rank: words.asks({ name }) }} />
      {lines.length > 0 && (
        <section class={confirmation ? 'yours' : undefined}>
          {lines.map((line) => (
            <p>{line}</p>
          ))}
          {confirmation && <div class="acts">{confirmation}</div>}
        </section>
      )}
      {mayEnter && (
        <PostForm action={path} class={lines.length > 0 ? 'ballot has' : 'ballot yours'}>
          <fieldset>
            <legend>{words.asks({ name })}</legend>
            <BallotFields visit={visit} row={row} chosen={undefined} />
          </fieldset>
          <button class={confirmation ? 'btn line wide tall' : 'btn wide tall'}>{words.submit}</button>
          <p>{words.consequence}</p>
        </PostForm>
      )}
    </div>
  );
}

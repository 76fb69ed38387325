// The ballot form. It fits one screen, preselects nothing and has one button. It asks for no confirmation, because
// voters can change their ballot. Every choice has the same length, both as it is sent and as it is shown again, because
// whoever watches the network sees lengths.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Swatch } from '#web/kit/roll.tsx';
import type { Visit } from '#web/visit.ts';
import type { ComponentChildren } from 'preact';
import { ignoresDelegations } from '#governance/delegation/delegation.queries.ts';
import type { ChooseOne, Option } from '#governance/proposal-state/measure.ts';
import { labelOptions } from '../proposals/candidates.ts';
import { noteIfCandidateLeft } from '../proposals/seating.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import {
  isVotingOpen,
  currentVoteKey,
  electionOf,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { describeRoomTerms } from '../room/room.ts';
import { isOwnBallotFixed } from './fixed-ballot.ts';
import { isForCouncil } from '#community';

const CHOICES = ['yes', 'no', 'abstain'] as const;
const CHOICE_WIDTH = Math.max(...CHOICES.map(({ length }) => length));
/** The code of the "no change" option in a ranking. */
const STATUS_QUO = 'status-quo';

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly possible: AllowedProposalActions;
}

function YesNoFields({ visit, chosen }: { readonly visit: Visit; readonly chosen: string | null | undefined }) {
  const { decisions } = visit.words;
  return (
    <>
      {CHOICES.map((choice) => (
        <label class="c">
          <Swatch part={choice} />
          <span>{decisions.choice[choice]}</span>
          <input
            type="radio"
            name="choice"
            value={choice.padEnd(CHOICE_WIDTH)}
            required
            checked={choice === chosen?.trim()}
          />
        </label>
      ))}
    </>
  );
}

interface FieldsProps {
  readonly visit: Visit;
  readonly chosen: string | null | undefined;
}

type ElectionProps = FieldsProps & { readonly election: ChooseOne };

function OptionLabel({ visit, title, measure }: { readonly visit: Visit } & Pick<Option, 'title' | 'measure'>) {
  const note = noteIfCandidateLeft(visit, measure);
  return (
    <span>
      {title}
      {note && (
        <>
          <br />
          <small>{note}</small>
        </>
      )}
    </span>
  );
}

/** The attribute `data-no` is as long as `checked`. */
const tickAttribute = (isTicked: boolean) => (isTicked ? { checked: true } : { 'data-no': '' });

/** Voters tick as many options as they like. Ticking none is a valid answer. A script pads for the unticked ones. */
function ApprovalFields({ visit, election: { options, seats }, chosen }: ElectionProps) {
  const { approveHint, elections } = visit.words.decisions;
  const approved = chosen?.split(',') ?? [];
  return (
    <>
      <input type="hidden" name="method" value="approval" />
      <p>{seats === undefined ? approveHint : elections.approveHint({ seats })}</p>
      {options.map(({ option, ...text }) => (
        <label class="c plain">
          <OptionLabel visit={visit} {...text} />
          <input type="checkbox" name="approved[]" value={option} {...tickAttribute(approved.includes(option))} />
        </label>
      ))}
    </>
  );
}

/** Voters rank the options, starting at 1. Options may share a rank. */
function RankingFields({ visit, election: { options }, chosen }: ElectionProps) {
  const { decisions } = visit.words;
  const groups = (chosen ?? '').split('>').map((group) => group.split('='));
  const all = [
    ...options.map(({ option, ...text }) => [option, <OptionLabel visit={visit} {...text} />] as const),
    [STATUS_QUO, <span>{decisions.statusQuo}</span>] as const,
  ];
  const padRank = (rank: string): string => rank.padEnd(String(all.length).length);
  return (
    <>
      <input type="hidden" name="method" value="ranked" />
      <p>{decisions.rankHint}</p>
      {all.map(([option, label]) => {
        const place = groups.findIndex((group) => group.includes(option)) + 1;
        return (
          <label class="c rank">
            {label}
            <select name={`rank.${option}`}>
              <option value={padRank('')} selected={place === 0}>
                –
              </option>
              {all.map((_, i) => (
                <option value={padRank(String(i + 1))} selected={i + 1 === place}>
                  {i + 1}
                </option>
              ))}
            </select>
          </label>
        );
      })}
    </>
  );
}

export function BallotFields({ visit, row, chosen }: FieldsProps & { readonly row: ProposalRow }) {
  const election = electionOf(row);
  if (!election) return <YesNoFields visit={visit} chosen={chosen} />;
  const Fields = election.method === 'approval' ? ApprovalFields : RankingFields;
  return <Fields visit={visit} election={{ ...election, options: labelOptions(visit, election) }} chosen={chosen} />;
}

/** The JSON that the browser needs to encrypt a sealed ballot, so that nobody can read it before the vote closes. */
function sealingParametersOf({ viewer }: Visit, row: ProposalRow): string | undefined {
  if (row.privacy !== 'sealed' || row.sealing === null) return undefined;
  const { length, threshold, trustees } = row.sealing;
  return JSON.stringify({
    sealing: { length, threshold, trustees: trustees.map(({ key }) => ({ key })) },
    whose: { vote: currentVoteKey(row), voter: viewer.person },
  });
}

function explainWhyCannotVote(
  { words: { decisions } }: Visit,
  row: ProposalRow,
  { ballot }: AllowedProposalActions,
): string {
  return ballot && isVotingOpen(row) ? decisions.whyNot[ballot.standing] : '';
}

export function BallotForm({ visit, row, possible, children }: Props & { readonly children?: ComponentChildren }) {
  const { refused } = visit;
  const { decisions } = visit.words;
  const { vote, ballot } = possible;
  if (isVotingOpen(row) && visit.viewer.person === undefined)
    return (
      <section>
        <p>{decisions.whyNot[isForCouncil(row) ? 'not-on-council' : 'no-member']}</p>
        <div class="acts">
          <ButtonLink href={visit.signInPath}>{decisions.signInToVote}</ButtonLink>
        </div>
      </section>
    );
  if (isVotingOpen(row) && isOwnBallotFixed(visit, ballot))
    return (
      <section>
        <p>{decisions.fixed}</p>
        <p>
          <a href={`/proposals/${row.key}/receipt`}>{decisions.fixedReceipt}</a>
        </p>
      </section>
    );
  if (!vote) {
    const why = explainWhyCannotVote(visit, row, possible);
    return why === '' ? null : (
      <section>
        <p>{why}</p>
      </section>
    );
  }
  const privacy = row.privacy ?? 'open';
  const hasVoted = ballot !== undefined && ballot.castAt !== null;
  const sealing = sealingParametersOf(visit, row);
  return (
    <PostForm
      action={`/proposals/${row.key}/ballot`}
      class={hasVoted ? 'ballot has' : 'ballot yours'}
      id="ballot"
      data-sealing={sealing}
    >
      {row.room !== null && <input type="hidden" name="room" value={row.room} />}
      {children}
      <fieldset>
        <legend>
          {hasVoted ? decisions.change : isForCouncil(row) ? visit.words.council.yourVote : decisions.yourVote}
        </legend>
        <BallotFields visit={visit} row={row} chosen={refused?.typed.get('choice') ?? ballot?.choice} />
      </fieldset>
      <button class="btn wide tall" disabled={sealing !== undefined}>
        {decisions.cast}
      </button>
      {sealing !== undefined && (
        <p data-cannot role="alert">
          <b>{decisions.needsScript}</b>
        </p>
      )}
      <p>{decisions.seen[privacy]({ until: row.closesAt === null ? '' : visit.formatDeadline(row.closesAt) })}</p>
      {row.room !== null && <p>{describeRoomTerms(visit, row)}</p>}
      {hasVoted && visit.phone && (
        <p>
          <a href={`/proposals/${row.key}/receipt`}>{decisions.fixedReceipt}</a>
        </p>
      )}
      {/* Every voter reads this, because delegates must not learn whether anybody has chosen them. */}
      {ignoresDelegations(row, visit.community?.rules) && <p>{decisions.delegating.isSecret}</p>}
      {!hasVoted && row.delegation !== null && (
        <p>
          <a href={`/delegations?proposal=${row.key}`}>{decisions.delegating.link}</a>
        </p>
      )}
    </PostForm>
  );
}

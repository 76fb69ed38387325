// The votes on a protocol's page: the one that it counts from, and that of each version.
import { protocolSubjectKey } from '#history/record';
import { RollBar, RollBarWithCounts } from '#web/kit/roll.tsx';
import { Section } from '#web/kit/section.tsx';
import { whatChangedPath } from '#web/kit/two-days.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { describeTableVote } from '../council-table/witnesses.ts';
import type { ProtocolTextRow } from '#governance/deliberation/texts.queries.ts';
import { describeProtocolEnd } from './protocol-status.ts';
import { listVoteLines, type RuleVote } from './rule-votes.ts';
import { VoteLines } from './vote-lines.tsx';

interface VoteProps {
  readonly visit: Visit;
  readonly vote: RuleVote;
}

export interface ProtocolVersion {
  readonly text: ProtocolTextRow;
  readonly vote: RuleVote;
}

function VoteLinks({ visit, vote: { path }, label }: VoteProps & { readonly label?: string | undefined }) {
  const { vote, check } = visit.words.materials.refused;
  return path ? (
    <p class="foot">
      <a href={visit.to(path)}>{label ?? vote}</a>
      <a href={visit.to(`${path}/recount`)}>{check}</a>
    </p>
  ) : null;
}

function VoteNotes({ visit, vote }: VoteProps) {
  const notes = vote.isAnnulled
    ? visit.words.disputes.voided
    : vote.table && describeTableVote(visit, vote.table).join(' ');
  const lines = vote.confirmation ? listVoteLines(visit, [vote.confirmation]) : [];
  return notes || lines.length > 0 ? (
    <p class="soft small">
      {notes} <VoteLines visit={visit} lines={lines} />
    </p>
  ) : null;
}

/** @param isOnly whether the protocol has no other version, so that no list of versions has this vote's links */
export function AdoptingVote({ isOnly, ...props }: VoteProps & { readonly isOnly: boolean }) {
  const { visit, vote } = props;
  const { protocols } = visit.words.decisions;
  if (!vote.path) return null;
  return (
    <Section
      class={isOnly ? 'adopting' : 'adopting repeated'}
      title={vote.act === 'broughtBack' ? protocols.voteBack : protocols.vote}
      aside={visit.say.dayAndYear(vote.at)}
    >
      {vote.tally && <RollBarWithCounts visit={visit} vote={vote.tally} />}
      {isOnly && <VoteNotes {...props} />}
      {(isOnly || !vote.tally) && <VoteLinks {...props} />}
    </Section>
  );
}

/** An earlier version opens at its last moment, with all that happened under it. An annulled one opens as it ended. */
function Version({ visit, text, vote, title }: VoteProps & ProtocolVersion & { readonly title: string }) {
  const { say, words } = visit;
  const { protocols, ruleVotes } = words.decisions;
  const { tally } = vote;
  const day = say.dayAndYear(vote.at);
  const state =
    text.endedAt === null ? protocols.inForce : text.ending !== 'replaced' && describeProtocolEnd(visit, text);
  return (
    <li>
      <div>
        <h3>
          {text.endedFrom === null ? (
            day
          ) : (
            <a href={`${visit.path}?asOf=${text.endedFrom - (vote.isAnnulled ? 0 : 1)}`}>{day}</a>
          )}
        </h3>
        <p class="soft">
          {[`${ruleVotes.act[vote.act]} ${ruleVotes.by[vote.body]}`, state].filter(Boolean).join(' · ')}
        </p>
      </div>
      <div class="soft">
        {text.title !== title && (
          <b>
            <UserTitle>{text.title}</UserTitle>
          </b>
        )}
        <UserText>{words.people.said({ text: text.prose })}</UserText>
      </div>
      <div>
        {tally && <RollBar visit={visit} vote={tally} />}
        <VoteLinks
          visit={visit}
          vote={vote}
          label={tally && ruleVotes.yesAndNo({ yes: say.number(tally.yes), no: say.number(tally.no) })}
        />
        <VoteNotes visit={visit} vote={vote} />
      </div>
    </li>
  );
}

interface VersionsProps {
  readonly visit: Visit;
  readonly latest: ProtocolTextRow;
  /** Oldest first. */
  readonly versions: readonly ProtocolVersion[];
}

export const Versions = ({ visit, latest, versions }: VersionsProps) => (
  <Section
    id="versions"
    title={visit.words.decisions.protocols.history}
    aside={
      <a class="no-print" href={visit.to(whatChangedPath(protocolSubjectKey(latest.protocol)))}>
        {visit.words.record.compare.title}
      </a>
    }
  >
    <ol class="versions">
      {versions.toReversed().map((version) => (
        <Version visit={visit} title={latest.title} {...version} />
      ))}
    </ol>
  </Section>
);

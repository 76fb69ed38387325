// A protocol's page: its clauses, whether it is in force, what it refused, and the vote that enacted it.
import { sharePath } from '#chronicle/adoption';
import type { Clause, ProtocolOrigin } from '#community';
import type { ProposalRow, ProtocolTextRow, SuspendedClause } from '#governance';
import { AdoptedFromNote } from '#chronicle/adoption/pages/origin.tsx';
import { seesAllDecisions } from '#kernel';
import { SuspensionsSection } from '../../suspensions/pages/suspensions.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import type { Visit } from '#web/visit.ts';
import type { VoteStanding } from './proposal.ts';
import { RecentRefusalsSection, describeProtocolStatus, type ProtocolRow } from './protocol-status.page.tsx';
import type { RecentRefusals } from './recent-refusals.ts';
import { VoterLinks } from '../../voting/pages/voters.page.tsx';

interface ProtocolPageData {
  /** undefined if the protocol is no longer in force. */
  readonly row: ProtocolRow | undefined;
  /** The latest version of the protocol's text. */
  readonly text: ProtocolTextRow;
  readonly earlier: readonly ProtocolTextRow[];
  readonly origin: ProtocolOrigin | undefined;
  /** The proposal that enacted the protocol, if the reader may see it. */
  readonly vote: ProposalRow | undefined;
  readonly standing: VoteStanding | undefined;
  readonly refusals: RecentRefusals | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly seen: ProtocolPageData;
}

/** For example: `Repealed on 3 May`. */
export const describeProtocolEnd = ({ words, say }: Visit, { ending, endedAt }: ProtocolTextRow): string =>
  endedAt === null
    ? ''
    : words.decisions.protocols[ending === 'repealed' ? 'repealed' : 'ended']({ day: say.day(endedAt) });

function ProtocolClauses({ visit, seen: { row, text } }: Props) {
  const { protocols, effect, changing, forms, nothingElse } = visit.words.decisions;
  const clauses = text.clauses as readonly Clause[];
  const suspended = (row?.suspended ?? []) as readonly SuspendedClause[];
  const at = `/protocols/${text.protocol}`;
  return (
    <Section title={row ? protocols.says : effect.over}>
      {clauses.length === 0 && <p class="big">{nothingElse}</p>}
      {clauses.map((clause) => {
        const until = suspended.find((one) => one.clause === clause.id)?.until;
        return (
          <p class="big">
            {until !== undefined && <b>{protocols.suspended({ until: visit.formatDeadline(until) })} </b>}
            {clauseInWords(visit, clause)}
          </p>
        );
      })}
      {row && visit.viewer.member && !visit.isPast && (
        <div class="acts">
          {row.until !== null && <ButtonLink href={`${at}/renewal`}>{forms.renew.title}</ButtonLink>}
          <ButtonLink variant={row.until === null ? 'primary' : 'secondary'} href={`${at}/change`}>
            {changing.change.link}
          </ButtonLink>
          <a href={`${at}/end`}>{changing.end.link}</a>
        </div>
      )}
      <p class="foot">
        <a href={visit.to(sharePath(text.protocol))}>{visit.words.adoption.share.link}</a>
      </p>
    </Section>
  );
}

function EarlierVersions({ visit, seen: { earlier } }: Props) {
  const { say } = visit;
  if (earlier.length === 0) return null;
  return (
    <Section title={visit.words.decisions.protocols.history}>
      <ul class="news">
        {earlier.toReversed().map(({ title, from, enactedAt, endedAt }) => (
          <li>
            <a href={`${visit.path}?asOf=${from}`}>{title}</a>
            <span>
              {say.day(enactedAt)}
              {endedAt !== null && ` – ${say.day(endedAt)}`}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function EnactingVote({ visit, seen: { vote, standing } }: Props) {
  if (!vote) return null;
  const { protocols, count } = visit.words.decisions;
  return (
    <Section title={protocols.vote}>
      {standing?.count && <RollBarWithCounts visit={visit} vote={standing.count} />}
      {standing?.sentences.map((text) => (
        <p>{text}</p>
      ))}
      <p class="foot">
        <a href={visit.to(`/proposals/${vote.key}`)}>{vote.title}</a>
        {vote.certificate !== null && <a href={visit.to(`/proposals/${vote.key}/recount`)}>{count.title}</a>}
        <VoterLinks visit={visit} row={vote} />
      </p>
    </Section>
  );
}

export function ProtocolPage(props: Props) {
  const { visit, seen } = props;
  const { row, text, refusals } = seen;
  const { protocols } = visit.words.decisions;
  return (
    <>
      <p class="when">{row ? describeProtocolStatus(visit, row) : describeProtocolEnd(visit, text)}</p>
      <h1>
        <b>{text.title}</b>
      </h1>
      {!row && (
        <p class="big">
          <b>{protocols.gone}</b>{' '}
          {text.endedBy !== null && seesAllDecisions(visit.viewer) && (
            <a href={visit.to(`/proposals/${text.endedBy}`)}>{protocols.repeal}</a>
          )}
        </p>
      )}
      <UserText class="quote">“{text.prose}”</UserText>
      {row && <QuoteThisButton visit={visit} kind="protocol" subject={text.protocol} />}
      <AdoptedFromNote visit={visit} origin={seen.origin} />
      <div class="two">
        <div>
          <ProtocolClauses {...props} />
          {row && <RecentRefusalsSection visit={visit} row={row} refusals={refusals} />}
          {row && <SuspensionsSection visit={visit} row={row} />}
          <EarlierVersions {...props} />
        </div>
        <div>
          <EnactingVote {...props} />
        </div>
      </div>
    </>
  );
}

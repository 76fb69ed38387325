// Renders a quote as a card: what the record showed at the time, what has changed since, and where to check it.
import { defined, seesDecision } from '#kernel';
import { isOutsideParty, type Quoted, type QuotedRefusal, type QuotedVote } from '#chronicle/stories';
import type { ResolvedQuote } from '#chronicle/stories/story-resolver.service.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import {
  describeMaterialAmount,
  describeChange,
  formatExactFigure,
  formatQuoteTitle,
  describeQuotedVoteState,
} from './wording.ts';

const CHOICES = ['yes', 'no', 'abstain'] as const;

/**
 * A copy of the visit that hides names. Only outside parties are named, and only if the charter makes their names
 * public.
 */
export function withPublicNames(visit: Visit, namesParties: boolean): Visit {
  const { people, words } = visit;
  return visit.withNames((id) => {
    if (!isOutsideParty(people, id)) return people.party.get(id) ? words.people.facility : words.people.member;
    return (namesParties && people.party.get(id)?.name) || words.people.outsider;
  });
}

function QuotedVoteResult({ visit, vote }: { readonly visit: Visit; readonly vote: QuotedVote }) {
  const { words, say } = visit;
  const { counts, roll, ballots, elected } = vote;
  const barWidth = (votes: number): string => `${((100 * votes) / Math.max(roll, 1)).toFixed(2)}%`;
  return (
    <>
      {counts && (
        <>
          <svg aria-hidden="true">
            <rect class="abstain" width={barWidth(ballots)} height="100%" />
            <rect class="no" width={barWidth(counts.yes + counts.no)} height="100%" />
            <rect class="yes" width={barWidth(counts.yes)} height="100%" />
          </svg>
          <dl>
            {CHOICES.map((choice) => (
              <div>
                <dt>{words.roll[choice]}</dt>
                <dd>{say.number(counts[choice])}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      {elected !== null && <p class="figure">{words.stories.quote.chosen({ title: elected })}</p>}
      <p>
        {words.stories.quote.turnout({ ballots: say.number(ballots), roll: say.number(roll) })}{' '}
        {describeQuotedVoteState(visit, vote)}.
      </p>
    </>
  );
}

function QuotedRefusalDetails({
  visit,
  refusal,
  namesParties,
}: Pick<Props, 'visit' | 'namesParties'> & { readonly refusal: QuotedRefusal }) {
  const { words, say } = visit;
  const { quote } = words.stories;
  const { isOffer, partyName, quantity, materialName, at, rules, finding } = refusal;
  return (
    <>
      <p class="figure">{describeMaterialAmount(visit, quantity, materialName)}</p>
      <p>
        {(isOffer ? quote.offered : quote.asked)({ party: partyName, day: say.day(at) })}{' '}
        {rules.length > 0 &&
          quote.refusedUnder({ rules: say.list(rules.map(({ title }) => words.people.said({ text: title }))) })}{' '}
        {finding !== null && quote.findings[finding]}
      </p>
      {partyName === null && <p class="small">{namesParties ? quote.onlyOutsidersNamed : quote.nobodyNamed}</p>}
    </>
  );
}

function QuoteBody({
  visit,
  quoted,
  namesParties,
}: Pick<Props, 'visit' | 'namesParties'> & { readonly quoted: Quoted }) {
  if (quoted.kind === 'vote') return <QuotedVoteResult visit={visit} vote={quoted} />;
  if (quoted.kind === 'refusal')
    return <QuotedRefusalDetails visit={visit} refusal={quoted} namesParties={namesParties} />;
  if (quoted.kind === 'total') return <p class="figure">{formatExactFigure(visit, quoted.figure)}</p>;
  const { words, say } = visit;
  return (
    <>
      {quoted.clauses.length === 0 && <p>{words.people.said({ text: shortenToExcerpt(quoted.prose) })}</p>}
      {quoted.clauses.map((clause) => (
        <p>{clauseInWords(visit, clause)}</p>
      ))}
      <p>
        {words.stories.quote.inForceSince({ day: say.day(quoted.enactedAt) })}{' '}
        {quoted.clausesSuspended > 0 && words.stories.since.suspended({ count: quoted.clausesSuspended })}
      </p>
    </>
  );
}

/** The page to link to. A refusal links to the rule behind it, because the refusal's own page names people and lots. */
function quoteSourcePath({ subject, material }: ResolvedQuote, quoted: Quoted): string {
  if (quoted.kind === 'refusal') return quoted.rules[0]?.path ?? '/totals';
  if (quoted.kind !== 'total') return quoted.kind === 'vote' ? `/proposals/${subject}` : `/protocols/${subject}`;
  const { from } = quoted;
  return from === null ? '/totals' : `/dashboard?${new URLSearchParams(defined({ from, material })).toString()}`;
}

interface Props {
  /**
   * Build this with `withPublicNames`, and read `protocolStatusView` through it first. Clauses need that view to show
   * the names in them.
   */
  readonly visit: Visit;
  readonly quote: ResolvedQuote;
  readonly namesParties: boolean;
  readonly id?: string;
  readonly link?: (path: string) => string;
}

export function QuoteCard({ visit, quote, namesParties, id, link = (path) => path }: Props) {
  const { words, say } = visit;
  const { original, latest, at, position, kind } = quote;
  const { since, quote: text } = words.stories;
  const mayOpen = kind !== 'vote' || seesDecision(visit.viewer, quote.subject);
  const asItWas = (path: string): string => `${path}${path.includes('?') ? '&' : '?'}asOf=${position}`;
  const change = original && describeChange(visit, original, latest);
  return (
    <figure class="quoted" id={id}>
      <figcaption>
        <b>{formatQuoteTitle(visit, quote)}</b>
        <span>{text.asOf({ moment: `${say.full(at)}, ${say.time(at)}`, entry: say.number(position) })}</span>
      </figcaption>
      {original ? <QuoteBody visit={visit} quoted={original} namesParties={namesParties} /> : <p>{text.withheld}</p>}
      {original && (
        <div class="since">
          {change ? (
            <p>
              <b>{since.title}</b> {change}
            </p>
          ) : (
            <p>{since.nothing}</p>
          )}
          {mayOpen && (
            <a href={link(asItWas(quoteSourcePath(quote, original)))}>
              {kind === 'refusal' ? text.openRule : text.open}
            </a>
          )}
          {mayOpen && change && kind !== 'refusal' && (
            <a href={link(visit.to(quoteSourcePath(quote, latest ?? original)))}>{text.openNow}</a>
          )}
        </div>
      )}
    </figure>
  );
}

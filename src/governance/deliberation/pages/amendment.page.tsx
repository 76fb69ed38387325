// Shows amendments to a proposal: what each would change, and the proposer's response.
import { isDeepStrictEqual } from 'node:util';
import {
  waysOf,
  type AmendmentShown,
  type GovernanceTables,
  type Measure,
  type PossibleWithProposal,
  type ProposalRow,
  type RevisionRow,
} from '#governance';
import { Difference } from '#web/kit/difference.tsx';
import { Field, Mend, PostForm } from '#web/kit/form.tsx';
import { Written } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { saysOf } from '../../proposals/pages/effect.ts';

function fateOf(
  {
    words: {
      decisions: { amendments: words },
    },
    say,
  }: Visit,
  { state, settledAt, reason }: AmendmentShown,
  proposer: string,
): string {
  const on = settledAt === null ? '' : say.day(settledAt);
  switch (state) {
    case 'open':
      return words.open(proposer);
    case 'accepted':
      return words.accepted(proposer, on);
    case 'rejected':
      return words.rejected(proposer, on, reason);
    case 'withdrawn':
      return words.withdrawn(on);
    case 'lapsed':
      return words.lapsed;
  }
}

interface ListSeen {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly amendments: readonly AmendmentShown[];
  readonly possible: PossibleWithProposal;
  /** The cursor for the next page. */
  readonly next?: string | undefined;
}

/** The list of amendments on a proposal's page, with their authors and states. */
export function Amendments({ visit, row, amendments, possible, next }: ListSeen) {
  const {
    words: {
      decisions: { amendments: words },
      readable,
    },
    viewer,
    isPast,
    say,
  } = visit;
  const at = `/proposals/${row.key}/amendments`;
  if (amendments.length === 0 && (!possible.amend || isPast)) return null;
  return (
    <section id="amendments">
      <h2>{words.title}</h2>
      {amendments.length > 0 && (
        <ul class="news">
          {amendments.map((one) => (
            <li>
              <a href={visit.to(`${at}/${one.key}`)}>{words.by(visit.name(one.author), say.day(one.proposedAt))}</a>
              <span>{fateOf(visit, one, visit.name(row.proposer))}</span>
              {one.state === 'open' && row.proposer === viewer.person && !isPast && (
                <span class="wait">{words.yours}</span>
              )}
            </li>
          ))}
        </ul>
      )}
      {next !== undefined && (
        <p class="foot">
          <a href={visit.to(`/proposals/${row.key}?amendments=${encodeURIComponent(next)}#amendments`)}>
            {readable.next}
          </a>
        </p>
      )}
      {possible.amend && !isPast && (
        <p class="foot">
          <a href={at}>{words.suggest}</a>
        </p>
      )}
    </section>
  );
}

export interface AmendmentSeen {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly tables: GovernanceTables;
  readonly amendment: AmendmentShown;
  /** The revision that the amendment would change. */
  readonly before: RevisionRow;
}

/** The settings that determine how a proposal is voted on. */
function votingOf({ topic, privacy, requires, measure }: AmendmentShown | RevisionRow) {
  const does = measure as Measure;
  return [topic, privacy, requires, does.kind === 'choose-one' && [does.method, does.tie]];
}

const reasonsIn = (measure: unknown): string =>
  waysOf(measure as Measure)
    .flatMap((way) => (way.kind === 'raise-barrier' ? way.reasons : []))
    .join('\n');

function Changes({ visit, tables, amendment, before }: AmendmentSeen) {
  const {
    words: {
      decisions: { amendments: words, proposing },
    },
  } = visit;
  const does = (measure: unknown): string => saysOf(visit, measure as Measure, tables).join('\n');
  const ballot = (privacy: string | null): string =>
    Object.entries(words.privacy).find(([kind]) => kind === privacy)?.[1] ?? '';
  const parts = [
    [proposing.title, before.title, amendment.title],
    [proposing.why, before.prose, amendment.prose],
    [words.does, does(before.measure), does(amendment.measure)],
    [proposing.measures.reasons.label, reasonsIn(before.measure), reasonsIn(amendment.measure)],
    [words.topic, before.topic ?? '', amendment.topic ?? ''],
    [visit.words.charter.rules.privacy, ballot(before.privacy), ballot(amendment.privacy)],
  ] as const;
  const shown = parts.filter(([, from, to]) => from !== to);
  const isMore = !isDeepStrictEqual(votingOf(before), votingOf(amendment));
  return (
    <section class="amended">
      <h2>{words.changes}</h2>
      {shown.map(([label, from, to]) => (
        <>
          <h3 class="soft">{label}</h3>
          <Written class="big">
            <Difference visit={visit} from={from} to={to} />
          </Written>
        </>
      ))}
      {isMore && <p>{words.more}</p>}
      <p class="soft" aria-hidden="true">
        <del>{words.lost}</del> · <ins>{words.gained}</ins>
      </p>
    </section>
  );
}

function Answer({ visit, row, amendment }: AmendmentSeen) {
  const {
    words: {
      decisions: { amendments: words },
    },
    viewer,
  } = visit;
  const at = `/proposals/${row.key}/amendments/${amendment.key}`;
  if (visit.isPast || amendment.state !== 'open') return null;
  if (viewer.person === amendment.author)
    return (
      <PostForm action={`${at}/withdrawal`}>
        <button class="btn line">{words.takeBack}</button>
      </PostForm>
    );
  if (viewer.person !== row.proposer) return null;
  return (
    <>
      <PostForm action={`${at}/acceptance`} class="yours">
        <h2>{words.yours}</h2>
        <p>{words.acceptHint}</p>
        <div class="acts">
          <button class="btn wide">{words.accept}</button>
        </div>
      </PostForm>
      <section class="fold">
        <details open={visit.refused !== undefined}>
          <summary>{words.decline}</summary>
          <PostForm action={`${at}/rejection`}>
            <Field visit={visit} name="reason" label={words.reason} hint={words.reasonHint} rows={3} required />
            <div class="acts">
              <button class="btn line">{words.decline}</button>
            </div>
          </PostForm>
        </details>
      </section>
    </>
  );
}

export function AmendmentPage(seen: AmendmentSeen) {
  const { visit, row, amendment } = seen;
  const {
    words: {
      decisions: { amendments: words },
    },
    say,
    viewer,
  } = visit;
  const [first, rest] = words.headline(visit.name(amendment.author));
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>, {say.dayAndTime(amendment.proposedAt)}
      </p>
      <h1>
        {first} <b>{rest}</b>
      </h1>
      {(amendment.state !== 'open' || viewer.person !== row.proposer) && (
        <p class="big">{fateOf(visit, amendment, visit.name(row.proposer))}</p>
      )}
      <Mend visit={visit} labels={{ reason: words.reason }} />
      <div class="two asks">
        <div class="aside">
          <Answer {...seen} />
        </div>
        <div>
          <Changes {...seen} />
        </div>
      </div>
    </>
  );
}

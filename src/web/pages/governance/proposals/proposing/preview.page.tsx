// Previews what a proposal would do, and whose recent transfers it would have refused. The proposer reads this before
// submitting.
import type { ComponentChildren } from 'preact';
import { originOfMeasure } from '#chronicle/adoption';
import type { Preview } from '#custody';
import { AdoptedFromNote } from '#web/pages/chronicle/adoption/origin.tsx';
import { CharterTextChange } from '#web/pages/community/charter/text-change.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { UnableToVoteWarning } from '../../paper-votes/entering/entering.page.tsx';
import { expiresBy } from '#governance/proposal-state/measure.ts';
import { expectedEnactmentTime } from '#governance/proposals/freezing.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { describeAdmission, describeSupportNeeded } from '../admitters.ts';
import { WhoDecides } from '../council.tsx';
import { writtenProseOf } from '../effect.ts';
import { compareWithProtocol, ProtocolChangeList } from '../protocol-changes.tsx';
import { ProposalConflicts } from '../conflicts.tsx';
import { RivalsNote } from '../rivals.tsx';
import { listSecondElections } from '#governance/protocol-status/rivals.queries.ts';
import { curbsCouncil } from '#governance/proposal-state/council.ts';
import { readCouncilRecord } from '#governance/protocol-status/council.queries.ts';

/** Counts the refusals for each party, highest first. */
function countRefusalsByParty({ cases }: Preview): readonly (readonly [party: string, times: number])[] {
  const offered = new Set(cases.flatMap(({ act, lot }) => (act === 'offer' ? lot : [])));
  // A sale is an offer and an acceptance for each of its lines, all at one moment.
  const acts = cases.filter(({ act, lot }) => act !== 'acceptance' || !offered.has(lot));
  const times = new Map<string, number>();
  for (const together of Map.groupBy(acts, ({ at, parties }) => [at, parties].join()).values()) {
    const repeats = Array.from(Map.groupBy(together, ({ material }) => material).values(), ({ length }) => length);
    for (const party of together[0]?.parties ?? []) times.set(party, (times.get(party) ?? 0) + Math.max(...repeats));
  }
  return [...times].toSorted(([, a], [, b]) => b - a);
}

/** How many parties are listed before the rest are collapsed. */
const MAX_PARTIES_SHOWN = 8;

const sumCounts = (counts: Preview['judged']): number => Object.values(counts).reduce((a, b) => a + b, 0);

function DryRunResults({ visit, tried }: { readonly visit: Visit; readonly tried: Preview }) {
  const {
    words: {
      decisions: { tried: words },
    },
    say,
  } = visit;
  const refused = sumCounts(tried.refused);
  const judged = sumCounts(tried.judged);
  if (judged === 0) return <p class="soft apart">{words.nothingMoved}</p>;
  const hit = countRefusalsByParty(tried);
  const renderPartyList = (some: typeof hit) => (
    <ul class="news">
      {some.map(([party, times]) => (
        <li>
          <b>{visit.name(party)}</b>
          <span>{words.times({ count: times, formatted: say.number(times) })}</span>
        </li>
      ))}
    </ul>
  );
  return (
    <Section title={words.title}>
      <p class="soft">{words.since({ day: say.day(tried.since) })}</p>
      {refused === 0 ? <p class="big">{words.nobody}</p> : renderPartyList(hit.slice(0, MAX_PARTIES_SHOWN))}
      {hit.length > MAX_PARTIES_SHOWN && (
        <details>
          <summary>
            {words.more({
              count: hit.length - MAX_PARTIES_SHOWN,
              formatted: say.number(hit.length - MAX_PARTIES_SHOWN),
            })}
          </summary>
          {renderPartyList(hit.slice(MAX_PARTIES_SHOWN))}
        </details>
      )}
      {refused > 0 && judged > refused && <p>{words.others}</p>}
    </Section>
  );
}

export interface ProposalPreviewProps {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly headline: string | undefined;
  /** One sentence for each effect of the proposal. */
  readonly says: readonly string[];
  readonly tables: GovernanceTables;
  /** The result of a dry run against recent transfers. Only for a protocol, and only shown to members. */
  readonly tried: Preview | undefined;
  readonly attachments: ComponentChildren;
  /** The offer to move it at the meeting where the reader is. */
  readonly motion: ComponentChildren;
  readonly possible: AllowedProposalActions;
}

/**
 * Warns if the measure would end before it could come into force. This is not an error, because an emergency session
 * can decide sooner.
 */
function EndsTooSoonWarning({ visit, row }: Pick<ProposalPreviewProps, 'visit' | 'row'>) {
  const { community, now, say, words } = visit;
  const { measure } = row;
  const earliest = community && expectedEnactmentTime(row, community.rules, now);
  if (!earliest || !expiresBy(measure, earliest)) return null;
  return (
    <p class="wrong">
      <b>{words.decisions.tried.endsTooSoon}</b> {words.refused.earliestLastDay({ day: say.date(earliest) })}{' '}
      <a href={`/proposals/${row.key}/revisions`}>{words.decisions.revise}</a>
    </p>
  );
}

export function ProposalPreviewPage({
  visit,
  row,
  headline,
  says,
  tables,
  tried,
  attachments,
  motion,
  possible,
}: ProposalPreviewProps) {
  const { decisions } = visit.words;
  const at = `/proposals/${row.key}`;
  const { measure } = row;
  const changes = compareWithProtocol(visit, tables, row);
  const isAdoptingResolution = measure.kind === 'resolution' && measure.ends === undefined;
  return (
    <>
      <a class="back" href={visit.to(headline === undefined ? '/proposals' : at)}>
        {headline === undefined ? decisions.back : row.title}
      </a>
      <h1>
        {headline === undefined ? (
          <b>{row.title}</b>
        ) : (
          <>
            {decisions.ifPasses} <b>{headline}</b>
          </>
        )}
      </h1>
      <Section title={decisions.wouldChange}>
        {measure.kind === 'change-charter-text' ? (
          <CharterTextChange visit={visit} change={measure} />
        ) : changes ? (
          <ProtocolChangeList visit={visit} changes={changes} />
        ) : (
          (isAdoptingResolution ? [...says, decisions.proposing.unenforced] : says).map((text) => (
            <p class="big">{text}</p>
          ))
        )}
        {writtenProseOf(visit, row) && <UserText class="soft">{row.prose}</UserText>}
        <WhoDecides visit={visit} row={row} />
        {attachments}
        <AdoptedFromNote visit={visit} origin={originOfMeasure(measure)} />
      </Section>
      <ProposalConflicts visit={visit} tables={tables} row={row} />
      {tried && <DryRunResults visit={visit} tried={tried} />}
      {!tried && row.kind === 'adopt-protocol' && <p class="big">{decisions.tried.membersOnly}</p>}
      {possible.submit && !visit.isPast && (
        <>
          <EndsTooSoonWarning visit={visit} row={row} />
          {listSecondElections(tables, row).length > 0 && <RivalsNote visit={visit} tables={tables} row={row} />}
          <UnableToVoteWarning visit={visit} row={row} />
          {motion}
          <PostForm action={`${at}/submission`}>
            <div class="acts">
              <button class={motion ? 'btn line' : 'btn'}>{decisions.submit}</button>
              <ButtonLink variant="secondary" href={at}>
                {decisions.later}
              </ButtonLink>
            </div>
          </PostForm>
          <p class="soft apart">
            {describeSupportNeeded(visit, row) ??
              (visit.viewer.roles.includes('steward')
                ? decisions.ownAdmission
                : describeAdmission(visit, curbsCouncil(row, readCouncilRecord(tables))))}
          </p>
          <p class="foot">
            <a href={`${at}/revisions`}>{decisions.revise}</a>
            <a href={`${at}/idea/withdrawal`}>{decisions.withdraw}</a>
          </p>
        </>
      )}
    </>
  );
}

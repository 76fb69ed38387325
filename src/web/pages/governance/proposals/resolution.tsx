// What a proposal's page says about the resolution that it adopted, and about any that it would end.
import { toPlainText, type Sentence } from '#messages';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { resolutionsEndedBy } from '#governance/proposal-state/measure.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import type { ResolutionRow } from '#governance/protocol-status/resolutions.rows.ts';
import { mayPropose, newProposalPath } from './proposing/links.ts';
import { proposalStageOf, isStillAhead } from './state.ts';
import { isForCouncil } from '#community';
import { AskMembersButton } from './council.tsx';
import { UNDER_WAY } from '#governance/protocol-status/rivals.queries.ts';

/** Says which vote ended a resolution, or who marked it as done. Undefined while it is in force. */
export function describeResolutionEnd(
  visit: Visit,
  tables: GovernanceTables,
  row: ResolutionRow,
): Sentence | undefined {
  const { resolutions: words } = visit.words.decisions;
  const { state, endedAt, endedBy, doneBy, note } = row;
  if (state === 'in-force' || endedAt === null) return undefined;
  const day = visit.say.day(endedAt);
  if (state === 'done') return [words.done({ day, name: visit.capitalisedName(doneBy ?? ''), note: note ?? '' })];
  const vote = findVisibleProposal(tables, visit.viewer, endedBy ?? '');
  // A former member may read a private decision, but not the later one that ended it.
  if (!vote) return [`${visit.words.decisions.protocols.repealed({ day })}.`];
  return words[state]({
    day,
    title: vote.title,
    body: vote.decidedBy,
    link: linkTo(visit.to(`/proposals/${vote.key}`)),
  });
}

/** The same as plain text, for a proposal of any kind. */
export function describeEndIfResolution(visit: Visit, tables: GovernanceTables, id: string): string | undefined {
  const row = tables.resolution.get(id);
  const end = row && describeResolutionEnd(visit, tables, row);
  return end && toPlainText(end);
}

interface Props {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
  readonly row: ProposalRow;
}

/** Links to each resolution that the proposal names. Until it is enacted, warns if one is no longer in force. */
function renderTargets({ visit, tables, row }: Props) {
  const { resolutions: words } = visit.words.decisions;
  const stage = proposalStageOf(tables, row);
  const isAhead = isStillAhead(stage);
  return resolutionsEndedBy(row.measure).map((id) => {
    const target = findVisibleProposal(tables, visit.viewer, id) && tables.resolution.get(id);
    if (!target) return null;
    const { title, state } = target;
    const isMoot = state === 'ended' && 'ends' in row.measure;
    const isOvertaken = !isMoot && !isForCouncil(row) && isForCouncil(tables.proposal.get(target.endedBy ?? '') ?? {});
    const warn = state === 'done' ? words.doneMeanwhile : isOvertaken ? words.overtaken : words.gone;
    const warning = isAhead && state !== 'in-force' && warn({ title });
    return (
      <p class={warning ? 'explanation' : 'soft'}>
        {warning && <b>{warning} </b>}
        <Phrase of={words.read({ title, link: linkTo(visit.to(`/proposals/${id}`)) })} />
      </p>
    );
  });
}

/** The proposals under way that would end or replace a resolution, so that nobody starts a second one unawares. */
function renderPending({ visit, tables, row }: Props) {
  return ['submitted' as const, 'deliberation' as const, ...UNDER_WAY]
    .flatMap((state) => [...tables.proposal.scan({ state })])
    .filter(
      ({ key, measure }) =>
        resolutionsEndedBy(measure).includes(row.key) && findVisibleProposal(tables, visit.viewer, key),
    )
    .map(({ key, title }) => (
      <p>
        <Phrase
          of={visit.words.decisions.resolutions.pending({ title, link: linkTo(visit.to(`/proposals/${key}`)) })}
        />
      </p>
    ));
}

function renderButtons(visit: Visit, { key, state, once, decidedBy }: ResolutionRow) {
  const { resolutions: words, changing } = visit.words.decisions;
  const isSteward = visit.viewer.roles.includes('steward');
  const links: readonly (readonly [isOffered: boolean, href: string, label: string])[] = [
    [state === 'in-force' && once && isSteward, `/resolutions/${key}/completion`, words.forms.done.title],
    [state === 'done' && isSteward, `/resolutions/${key}/reopening`, words.forms.reopen.title],
    [state === 'in-force', newProposalPath({ kind: 'resolution', replaces: key }), words.replacing.link],
    [state === 'in-force', newProposalPath({ kind: 'resolution', ends: key }), changing.end.link],
  ];
  const offered = links.filter(([isOffered]) => isOffered);
  if (!mayPropose(visit) || offered.length === 0) return null;
  return (
    <div class="acts no-print">
      {offered.map(([, href, label]) => (
        <ButtonLink variant="secondary" href={href}>
          {label}
        </ButtonLink>
      ))}
      {state === 'in-force' && decidedBy === 'council' && (
        <AskMembersButton visit={visit} ending={{ kind: 'resolution', ends: key }} />
      )}
    </div>
  );
}

export function ResolutionStatus(props: Props) {
  const { visit, tables, row } = props;
  const own = tables.resolution.get(row.key);
  if (!own && resolutionsEndedBy(row.measure).length === 0) return null;
  const end = own && describeResolutionEnd(visit, tables, own);
  return (
    <div class="resolution-status">
      {end && (
        <p class="explanation">
          <Phrase of={end} />
        </p>
      )}
      {own?.state === 'in-force' && !own.once && <p class="soft">{visit.words.decisions.resolutions.standing}</p>}
      {renderTargets(props)}
      {own?.state === 'in-force' && renderPending(props)}
      {own && renderButtons(visit, own)}
    </div>
  );
}

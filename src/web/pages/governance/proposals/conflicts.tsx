// Says where a protocol, or a proposal for one, contradicts another that is in force or under way.
import { findProtocolConflicts, type Binding, type Conflict, bodyOf } from '#community';
import { isUuid } from '#kernel';
import { humaniseCode } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { listVoidMandates } from '#governance/proposal-state/council.ts';
import { listProtocolBindings, readCouncilRecord } from '#governance/protocol-status/council.queries.ts';
import { listCoursesUnderWay, listProposedProtocols } from '#governance/protocol-status/courses.queries.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { findRepeatedDecision } from '#governance/protocol-status/repeats.queries.ts';
import { proposalStageOf, isStillAhead } from './state.ts';
import { isOutsider } from '#web/kit/members.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
}

/** `proposal` is set while it is only proposed. */
type Text = Binding & { readonly proposal?: string };

const listProposedTexts = (row: ProposalRow): Text[] =>
  listProposedProtocols(row).map(({ protocol, title, clauses }) => ({
    protocol,
    title,
    clauses,
    decidedBy: row.decidedBy,
    proposal: row.key,
  }));

function listTexts({ visit, tables }: Props): Text[] {
  const underWay = new Set([...listCoursesUnderWay(tables)].map(({ proposal }) => proposal));
  const visible = [...underWay].flatMap((id) => findVisibleProposal(tables, visit.viewer, id) ?? []);
  // The charter records an enactment a moment before the proposal does.
  const proposed = visible
    .flatMap(listProposedTexts)
    .filter(({ protocol, proposal }) => tables.protocol.get(protocol)?.proposal !== proposal);
  return [...listProtocolBindings(tables, visit.now), ...proposed];
}

function describeConflict(visit: Visit, own: string, other: string, { how, hits }: Conflict): string {
  const words = visit.words.decisions.conflicts;
  const names = visit.say.list(hits.map((id) => (isUuid(id) ? visit.name(id) : humaniseCode(id))));
  if (how === 'denied-here') return words.bars({ barring: other, allowing: own, names });
  if (how === 'denied-there') return words.bars({ barring: own, allowing: other, names });
  return how === 'no-share' ? words.noShare({ own, other, names }) : words.otherHands({ own, other });
}

function renderConflicts(props: Props, subjects: readonly Text[]) {
  const { visit } = props;
  const words = visit.words.decisions.conflicts;
  // The options of one vote exclude each other.
  const others = listTexts(props).filter(({ proposal }) => !proposal || proposal !== subjects[0]?.proposal);
  const found = others.flatMap((other) => {
    const sentences = subjects.flatMap((own) =>
      findProtocolConflicts(own, [other], (id) => isOutsider(visit, id), visit.now).map((one) =>
        describeConflict(visit, own.title, other.title, one),
      ),
    );
    return sentences.length > 0 ? { ...other, text: [...new Set(sentences)].join(' ') } : [];
  });
  if (found.length === 0) return null;
  const isOfSameBody = (other: Text): boolean => bodyOf(other) === bodyOf(subjects[0] ?? {});
  // A renewal repeats the conflicts of the text in force.
  const isFirstOfItsKind = (one: (typeof found)[number]): boolean =>
    found.find(({ protocol, text }) => protocol === one.protocol && text === one.text) === one;
  return (
    <div class="conflicts wrong">
      <p>
        <b>{words.title}</b>
      </p>
      {found.filter(isFirstOfItsKind).map(({ protocol, title, proposal, text }) => (
        <p>
          {text}{' '}
          <a href={visit.to(proposal ? `/proposals/${proposal}` : `/protocols/${protocol}`)}>
            {(proposal ? words.proposed : words.inForce)({ title })}
          </a>
        </p>
      ))}
      {found.some(isOfSameBody) && <p>{words.refusalWins}</p>}
      {!found.every(isOfSameBody) && <p>{words.membersPrevail}</p>}
    </div>
  );
}

/** The council may have enacted a code after the members named it. */
function renderVoidMandates({ visit, tables }: Props, subjects: readonly Text[]) {
  const { voidMandate } = visit.words.decisions.conflicts;
  return subjects
    .flatMap((own) => listVoidMandates(own, readCouncilRecord(tables)))
    .map(({ party, protocol }) => (
      <p class="conflicts wrong">
        {voidMandate({ name: visit.name(party), title: tables.protocol.require(protocol).title })}
      </p>
    ));
}

function renderRepetition({ visit, tables }: Props, row: ProposalRow) {
  const repeated = findRepeatedDecision(tables, row, visit.now, visit.say.timeZone);
  if (!repeated) return null;
  const { how, vote, decidedAt } = repeated;
  return (
    <p class="conflicts wrong">
      <b>{visit.words.council.repeats[how]({ day: visit.say.dayAndYear(decidedAt) })}</b>{' '}
      {findVisibleProposal(tables, visit.viewer, vote.key) && (
        <a href={visit.to(`/proposals/${vote.key}`)}>{vote.title}</a>
      )}
    </p>
  );
}

const renderWarnings = (props: Props, subjects: readonly Text[]) =>
  subjects.length > 0 && [renderConflicts(props, subjects), renderVoidMandates(props, subjects)];

export function ProtocolConflicts({ code, ...props }: Props & { readonly code: string }) {
  const own = listProtocolBindings(props.tables, props.visit.now).filter(({ protocol }) => protocol === code);
  const enacted = props.tables.proposal.get(props.tables.protocol.get(code)?.proposal ?? '');
  return (
    <>
      {enacted && renderRepetition(props, enacted)}
      {renderWarnings(props, own)}
    </>
  );
}

/** Once the proposal has taken effect, or no longer can, its conflicts are left to the protocol's page. */
export function ProposalConflicts({ row, ...props }: Props & { readonly row: ProposalRow }) {
  const own = isStillAhead(proposalStageOf(props.tables, row)) ? listProposedTexts(row) : [];
  return (
    <>
      {renderRepetition(props, row)}
      {renderWarnings(props, own)}
    </>
  );
}

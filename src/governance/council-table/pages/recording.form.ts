// Reads the form that records a council's vote: the question, and a mark for each councillor.
import { IsIn, IsObject, IsUUID, Matches, ValidateIf } from 'class-validator';
import { edgeRejections } from '#http';
import { defined } from '#kernel';
import { IsText, Optional } from '#validation';
import { TABLE_MARKS, type CouncillorVote } from '../../proposal-state/table-vote.ts';
import type { ProposalRow } from '../../protocol-status/protocol-status.queries.ts';
import { titleOfMotion } from '../../room/pages/room.ts';

/** The value of `question` for one that is typed. Otherwise it is a proposal's id and the revision that was shown. */
export const NEW_QUESTION = 'new';

export const questionValueOf = ({ key, textRevision }: Pick<ProposalRow, 'key' | 'textRevision'>): string =>
  `${key}/${textRevision}`;

export const markField = (person: string): string => `votes.${person}`;

export class FilledCouncilVote {
  @IsUUID()
  readonly session!: string;

  @Matches(/^(new|[0-9a-f-]{36}\/\d{1,9})$/)
  readonly question!: string;

  @ValidateIf(({ question }: FilledCouncilVote) => question === NEW_QUESTION)
  @IsText(5_000)
  readonly text?: string;

  @ValidateIf(({ question }: FilledCouncilVote) => question === NEW_QUESTION)
  @IsIn(['standing', 'once', 'keep'])
  readonly effect?: 'standing' | 'once' | 'keep';

  @Optional()
  @IsUUID()
  readonly replaces?: string;

  /** By material code. */
  @Optional()
  @IsObject()
  readonly materials?: Readonly<Record<string, unknown>>;

  /** By councillor. */
  @Optional()
  @IsObject()
  readonly votes?: Readonly<Record<string, unknown>>;
}

/** @throws Rejection that names each councillor without a mark */
export function readMarks({ votes = {} }: FilledCouncilVote, councillors: readonly string[]): CouncillorVote[] {
  const marked = Object.entries(votes).flatMap(([person, value]) => {
    const vote = TABLE_MARKS.find((mark) => mark === value);
    return vote ? { person, vote } : [];
  });
  const missing = councillors.filter((one) => !marked.some(({ person }) => person === one));
  if (missing.length > 0) throw missingFields(missing.map(markField));
  return marked;
}

const missingFields = (names: readonly string[]) =>
  edgeRejections.MalformedRequest({
    problems: names.map((property) => ({ property, code: 'missing', faults: ['is missing'] })),
  });

/** Whether the proposal is the one that this typed question would make, as when it is entered a second time. */
export function isSameQuestion(
  { text = '', effect, replaces, materials = {} }: FilledCouncilVote,
  row: ProposalRow,
): boolean {
  const { prose, measure, state } = row;
  if (prose !== text.trim() || state === 'withdrawn') return false;
  if (measure.kind === 'resolution')
    return effect === (measure.once ? 'once' : 'standing') && measure.replaces === replaces;
  const kept = measure.kind === 'adopt-protocol' ? measure.clauses.flatMap((clause) => clause.materials) : [];
  return effect === 'keep' && kept.toSorted().join() === Object.keys(materials).toSorted().join();
}

/** The proposal for a typed question: a resolution, or a protocol that keeps materials here. */
export function toQuestionText(
  { text = '', effect, replaces, materials = {} }: FilledCouncilVote,
  codeFor: (title: string) => string,
) {
  const prose = text.trim();
  const title = titleOfMotion(prose);
  const wording = { title, prose, decidedBy: 'council' };
  if (effect !== 'keep')
    return { ...wording, measure: { kind: 'resolution', once: effect === 'once', ...defined({ replaces }) } };
  const kept = Object.keys(materials);
  if (kept.length === 0) throw missingFields(['materials']);
  const clause = { kind: 'untouchable', id: 'kept-here', materials: kept, parties: 'all-external', exceptions: [] };
  return { ...wording, measure: { kind: 'adopt-protocol', protocol: codeFor(title), clauses: [clause] } };
}

// Reads the form that records a council's vote: the question, a mark for each councillor, and who does it.
import { IsIn, IsObject, IsString, IsUUID, Matches, ValidateIf } from 'class-validator';
import { edgeRejections } from '#http';
import { defined } from '#kernel';
import { IsDay, IsText, Optional } from '#validation';
import { isCarried, TABLE_MARKS, type CouncillorVote, type TableVote } from '#governance/proposal-state/table-vote.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { titleOfMotion } from '../room/room.ts';
import type { AgreementRow } from '#governance/sessions/minutes/minutes.queries.ts';
import { inOneLine } from '#governance/sessions/minutes/text.ts';
import type { RoomTables } from '#governance/room/room.queries.ts';
import {
  CorrectAgreement,
  MAX_AGREEMENT_LENGTH,
  RecordAgreement,
  StrikeAgreement,
} from '#governance/sessions/minutes/minutes.commands.ts';

/** The value of `question` for one that is typed. Otherwise it is a proposal's id and the revision that was shown. */
export const NEW_QUESTION = 'new';

export const questionValueOf = ({ key, textRevision }: Pick<ProposalRow, 'key' | 'textRevision'>): string =>
  `${key}/${textRevision}`;

export const markField = (person: string): string => `votes.${person}`;

export class FilledCouncilVote {
  @IsUUID()
  readonly session!: string;

  @Optional()
  @IsUUID()
  readonly item?: string;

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

  /** Sent by "All present said yes": the ids of the councillors whom it named, joined by commas. */
  @Optional()
  @IsString()
  readonly present?: string;

  @Optional()
  @IsUUID()
  readonly who?: string;

  @Optional()
  @IsDay()
  readonly due?: string;
}

/**
 * Marks that were set by hand win over "All present said yes".
 * @throws Rejection that names each councillor without a mark
 */
export function readMarks({ votes, present }: FilledCouncilVote, councillors: readonly string[]): CouncillorVote[] {
  const unanimous =
    present === undefined ? [] : councillors.map((one) => [one, present.includes(one) ? 'yes' : 'absent']);
  const marked = Object.entries({ ...Object.fromEntries(unanimous), ...votes }).flatMap(([person, value]) => {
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

/** The title of a typed question is only the start of its words. */
export const wordsOfDecision = ({ title, prose }: Pick<ProposalRow, 'title' | 'prose'>): string =>
  title === titleOfMotion(prose) ? prose : title;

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

/** The agreement that says who does it. A vote that is recorded again corrects its task, or strikes it if it failed. */
export function toTaskCommand(
  { session, item, text: typed = '', who, due }: FilledCouncilVote,
  { governance, sessions }: RoomTables,
  { proposal, votes }: Pick<TableVote, 'proposal' | 'votes'>,
): object | undefined {
  const row = governance.proposal.get(proposal);
  const words = row ? wordsOfDecision(row) : typed.trim();
  const text = words.length > MAX_AGREEMENT_LENGTH ? titleOfMotion(words) : words;
  const tasks = [...sessions.agreement.scan({ decision: proposal })].filter((one) => one.session === session);
  // The decision may have other tasks too. This form's own was given in the decision's words.
  const wordings = [inOneLine(text), ...(sessions.motion.get(proposal)?.words ?? [])];
  const firstWordsOf = ({ key, text: present }: AgreementRow): string =>
    sessions.change.list({ where: { subject: key }, limit: 1 }).rows[0]?.change.before?.text ?? present;
  const before = tasks.find((one) => wordings.includes(inOneLine(firstWordsOf(one))));
  const earlier = before && { session, agreement: before.key };
  if (!isCarried({ votes, disownedBy: [] })) return earlier && Object.assign(new StrikeAgreement(), earlier);
  const isUnchanged = (who ?? due) === undefined || (before?.who === (who ?? null) && before.due === (due ?? null));
  if (isUnchanged) return undefined;
  const terms = { session, text: before?.text ?? text, ...defined({ who, due }) };
  return earlier
    ? Object.assign(new CorrectAgreement(), terms, earlier)
    : Object.assign(new RecordAgreement(), terms, { decision: proposal }, defined({ itemId: item }));
}

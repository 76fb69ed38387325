// The view of disputes about votes: their claims, arbiters, opinions and outcomes.
import { compareWordings, listPersonalWordings, wordingColumns, wordingsTable, type WordsReader } from '#community';
import { instantOf, type Recorded } from '#kernel';
import {
  facts,
  mapPage,
  temporal,
  view,
  json,
  nullable,
  oneOf,
  type Page,
  type Read,
  type ReaderOf,
  type RowsOf,
  type TableReader,
  redactRows,
} from '#runtime';
import type { GovernanceTables } from '../protocol-status/protocol-status.queries.ts';
import type { DisputeEvent, Finding, DrawPool, Irregularity, RecountOnRecord, Remedy } from './dispute.events.ts';
import { answerDeadline } from './panel.ts';

/** `joined` marks a claim that is heard as part of another dispute on the same matter. */
export const DISPUTE_STATES = ['open', 'upheld', 'rejected', 'lapsed', 'joined'] as const;

/** One arbiter's finding and reasons. */
export interface Opinion {
  readonly arbiter: string;
  readonly finding: Finding;
  readonly reasons: string;
  readonly at: string;
}

/** How the arbiters were drawn. */
export interface Panel extends DrawPool {
  readonly secret: string | null;
  readonly seed: string;
  readonly reserves: readonly DrawPool[];
  readonly arbiters: readonly string[];
  readonly steppedAside: readonly string[];
}

/** The side of somebody whom the complaint names. The statement is encrypted in the view. */
interface DisputeAnswer<Statement = string> {
  readonly by: string;
  readonly statement: Statement;
  readonly at: string;
}

const tables = {
  /** Keyed by dispute or claim id. The reasons are encrypted. */
  dispute: temporal(
    {
      proposal: 'text',
      round: 'integer',
      state: oneOf<(typeof DISPUTE_STATES)[number]>(),
      by: 'text',
      irregularity: oneOf<Irregularity>(),
      affected: 'integer',
      remedy: oneOf<Remedy>(),
      reasons: 'text',
      named: json<readonly string[]>(),
      answers: json<readonly DisputeAnswer[]>(),
      /** Until when the arbiters wait for the answers. Null if the complaint names nobody. */
      answerBy: 'instant?',
      openedAt: 'instant',
      /** The dispute that this claim joined, if any. */
      heardIn: 'text?',
      /**
       * The deadline for a ruling, set when the dispute was opened or extended after an outage. A claim that joins
       * later moves the deadline without updating this column, so use `hearingTimesOf` to get the real deadline.
       */
      until: 'instant',
      lot: nullable(json<Panel>()),
      opinions: json<readonly Opinion[]>(),
      recount: nullable(json<RecountOnRecord>()),
    },
    [['proposal'], ['state'], ['heardIn'], ['proposal', 'by']],
  ),
  /**
   * One row per dispute, not counting joined claims. Rows never change, so `since` is the position at which the dispute
   * was opened.
   */
  opening: temporal({ proposal: 'text' }, [['proposal']]),
  /** Disputes in the order in which they were ruled on or lapsed. */
  ending: facts({ dispute: 'text', at: 'instant' }, []),
  /** Every wording of each claim and each answer. The text is encrypted, and `affected` is null for an answer. */
  wording: wordingsTable({ text: 'text', affected: 'integer?', hidesEarlier: 'boolean' }),
};

type Rows = RowsOf<typeof tables>;
type EventOf<T> = Recorded<Extract<DisputeEvent, { type: T }>>;

/** Each person answers a dispute at most once. */
const answerKey = (dispute: string, by: string): string => `${dispute}/${by}`;

/** Those who were drawn to judge a claim or an answer. */
function judgesOf({ dispute }: ReaderOf<typeof tables>, text: string): readonly string[] {
  const row = dispute.get(text.replace(/\/.*/, ''));
  return (row?.heardIn ? dispute.get(row.heardIn) : row)?.lot?.arbiters ?? [];
}

function addClaimWording(
  { type, data, time }: EventOf<'DisputeOpened' | 'DisputeJoined' | 'DisputeCorrected'>,
  rows: Rows,
): void {
  const claim = 'claim' in data ? data.claim : data.dispute;
  const { by, reasons: text, affected } = data;
  const hidesEarlier = type === 'DisputeCorrected' && !data.keepsEarlier;
  rows.wording.add({ ...wordingColumns(claim, by, time), text, affected, hidesEarlier });
}

/** Adds an answer, or replaces its text with the correction. */
function writeAnswer({ type, data, time }: EventOf<'DisputeAnswered' | 'DisputeAnswerCorrected'>, rows: Rows): void {
  const { dispute, by, statement } = data;
  const before = rows.dispute.require(dispute).answers;
  const answers =
    type === 'DisputeAnswered'
      ? [...before, { by, statement, at: instantOf(time) }]
      : before.map((one) => (one.by === by ? { ...one, statement } : one));
  rows.dispute.change(dispute, { answers });
  rows.wording.add({
    ...wordingColumns(answerKey(dispute, by), by, time),
    text: statement,
    affected: null,
    hidesEarlier: false,
  });
}

export const disputesView = view<DisputeEvent>()({
  name: 'disputes',
  version: 10,
  tables,
  withoutWithdrawn(past, present, viewer) {
    const { replacementOf, wordings } = compareWordings(past.wording, present.wording, viewer, (text) =>
      judgesOf(present, text),
    );
    const dispute = redactRows(past.dispute, (row) => ({
      ...row,
      reasons: replacementOf(row.key)?.text ?? row.reasons,
      answers: row.answers.map((one) => ({
        ...one,
        statement: replacementOf(answerKey(row.key, one.by))?.text ?? one.statement,
      })),
    }));
    return { dispute, wording: wordings };
  },
  project: {
    DisputeOpened(event, rows) {
      const { data, time } = event;
      const { proposal, dispute, round, by, irregularity, affected, remedy, reasons, until, named = [] } = data;
      rows.opening.open(dispute, { proposal });
      addClaimWording(event, rows);
      rows.dispute.open(dispute, {
        proposal,
        round,
        by,
        irregularity,
        affected,
        remedy,
        reasons,
        until,
        named,
        answers: [],
        answerBy: named.length === 0 ? null : answerDeadline(time, until),
        state: 'open',
        openedAt: instantOf(time),
        heardIn: null,
        lot: null,
        opinions: [],
        recount: null,
      });
    },
    DisputeJoined(event, rows) {
      const { dispute, claim, by, affected, reasons, until } = event.data;
      const joined = rows.dispute.current(dispute);
      if (!joined) return;
      const { proposal, round, irregularity, remedy } = joined;
      addClaimWording(event, rows);
      rows.dispute.open(claim, {
        proposal,
        round,
        irregularity,
        remedy,
        by,
        affected,
        reasons,
        until,
        named: [],
        answers: [],
        answerBy: null,
        state: 'joined',
        openedAt: instantOf(event.time),
        heardIn: dispute,
        lot: null,
        opinions: [],
        recount: null,
      });
    },
    DisputeCorrected(event, rows) {
      const { claim, affected, reasons } = event.data;
      rows.dispute.change(claim, { affected, reasons });
      addClaimWording(event, rows);
    },
    DisputeAnswered: writeAnswer,
    DisputeAnswerCorrected: writeAnswer,
    ArbitersDrawn({ data }, rows) {
      const { dispute, secret = null, seed, candidates, reserves = [], arbiters, office = 'arbiter' } = data;
      rows.dispute.change(dispute, { lot: { secret, seed, office, candidates, reserves, arbiters, steppedAside: [] } });
    },
    ArbiterReplaced({ data: { dispute, before, arbiter, from } }, rows) {
      const { lot } = rows.dispute.require(dispute);
      if (!lot) throw new Error(`an arbiter of dispute ${dispute} was replaced before the draw`);
      const steppedAside = from ? [...lot.steppedAside, before] : lot.steppedAside;
      rows.dispute.change(dispute, {
        lot: { ...lot, steppedAside, arbiters: lot.arbiters.map((one) => (one === before ? arbiter : one)) },
      });
    },
    OpinionGiven({ data: { dispute, arbiter, finding, reasons }, time }, rows) {
      const before = rows.dispute.require(dispute).opinions;
      rows.dispute.change(dispute, {
        opinions: [
          ...before.filter((one) => one.arbiter !== arbiter),
          { arbiter, finding, reasons, at: instantOf(time) },
        ],
      });
    },
    DisputeRuled({ data: { dispute, finding }, time }, rows) {
      rows.dispute.change(dispute, { state: finding });
      rows.ending.add({ dispute, at: instantOf(time) });
    },
    RulingExtended: ({ data: { dispute, until, answerBy } }, rows) =>
      rows.dispute.change(dispute, { until, ...(answerBy !== undefined && { answerBy }) }),
    DisputeLapsed({ data: { dispute }, time }, rows) {
      rows.dispute.change(dispute, { state: 'lapsed' });
      rows.ending.add({ dispute, at: instantOf(time) });
    },
    VoteRecounted: ({ data: { dispute, recounted, agrees } }, rows) =>
      rows.dispute.change(dispute, { recount: { recounted, agrees } }),
  },
});

export type DisputeTables = ReaderOf<typeof tables>;
export type DisputeRow = DisputeTables['dispute'] extends TableReader<infer C> ? Read<C> : never;

/** Everyone who opened or joined a dispute. */
export const claimantsOf = ({ dispute }: DisputeTables, id: string): string[] =>
  [dispute.get(id), ...dispute.scan({ heardIn: id })].flatMap((one) => one?.by ?? []);

/**
 * When the last claim joined a dispute, and the arbiters' deadline. Both are computed from the rows of the joined
 * claims. A whole town can join, and rewriting the dispute's large row each time would be costly.
 */
interface HearingTimes {
  readonly joinedAt: string | null;
  readonly until: string;
}

function hearingTimesOf({ dispute }: DisputeTables, { key, until }: Pick<DisputeRow, 'key' | 'until'>): HearingTimes {
  const last = dispute.list({ where: { heardIn: key }, order: 'newest', limit: 1 }).rows[0];
  return { joinedAt: last?.openedAt ?? null, until: last && last.until > until ? last.until : until };
}

/** The wordings of a corrected claim or answer, decrypted, without those that their author took back for good. */
export function listDisputeWordings(disputes: DisputeTables, reader: WordsReader, of: string) {
  const all = listPersonalWordings(disputes.wording, of, reader, judgesOf(disputes, of));
  const first = all.findLastIndex(({ hidesEarlier }) => hidesEarlier);
  return all.at(-1)?.hidesEarlier ? [] : all.slice(Math.max(0, first));
}

interface WithWordings {
  readonly wordings: ReturnType<typeof listDisputeWordings>;
}

export type AnswerShown = DisputeAnswer<string | null> & WithWordings;

/** A dispute with its reasons and answers decrypted. Each is null if its key was destroyed. */
export type DisputeShown = Omit<DisputeRow, 'reasons' | 'answers'> &
  HearingTimes &
  WithWordings & { readonly reasons: string | null; readonly answers: readonly AnswerShown[] };

const decryptDispute = (row: DisputeRow, tables: DisputeTables, reader: WordsReader): DisputeShown => ({
  ...row,
  ...hearingTimesOf(tables, row),
  reasons: reader.open(row.reasons) ?? null,
  wordings: listDisputeWordings(tables, reader, row.key),
  answers: row.answers.map((one) => ({
    ...one,
    statement: reader.open(one.statement) ?? null,
    wordings: listDisputeWordings(tables, reader, answerKey(row.key, one.by)),
  })),
});

/** The people whom a complaint names, and who have not given their side. */
export const listUnheardIn = ({ named, answers }: Pick<DisputeRow | DisputeShown, 'named' | 'answers'>): string[] =>
  named.filter((one) => !answers.some(({ by }) => by === one));

/** Lists the disputes about a proposal's votes, newest first. */
export function listDisputes(
  tables: DisputeTables,
  reader: WordsReader,
  proposal: string,
  page: { readonly after?: string; readonly limit?: number },
): Page<DisputeShown> {
  return mapPage(tables.dispute.list({ where: { proposal }, order: 'newest', ...page }), (row) =>
    decryptDispute(row, tables, reader),
  );
}

export function findDispute(
  tables: DisputeTables,
  reader: WordsReader,
  proposal: string,
  id: string,
): DisputeShown | undefined {
  const row = tables.dispute.get(id);
  return row?.proposal === proposal ? decryptDispute(row, tables, reader) : undefined;
}

/** Whether the person is an arbiter of this dispute and has given no opinion yet, or none after `since`. */
const awaitsOpinionFrom = (
  { lot, opinions }: Pick<DisputeRow, 'lot' | 'opinions'>,
  person: string,
  since: string | null = null,
): boolean =>
  lot?.arbiters.includes(person) === true &&
  !opinions.some(({ arbiter, at }) => arbiter === person && (since === null || at >= since));

/** The disputes that an arbiter still has to rule on. */
export const listUnruledDisputesOf = (
  { dispute }: DisputeTables,
  person: string,
): { readonly proposal: string; readonly dispute: string }[] =>
  [...dispute.scan({ state: 'open' })]
    .filter((row) => awaitsOpinionFrom(row, person))
    .map(({ key, proposal }) => ({ proposal, dispute: key }));

/** A dispute that an arbiter was drawn for, and has not ruled on. */
export interface AwaitedDispute {
  readonly proposal: string;
  readonly dispute: string;
  readonly title: string;
  readonly until: string;
}

/**
 * The disputes that need this arbiter's opinion. An arbiter who has given one is asked again if another claim has
 * joined since. Skips disputes about votes that were annulled or rerun.
 */
export function listDisputesAwaitingOpinion(
  tables: DisputeTables,
  { proposal: proposals }: Pick<GovernanceTables, 'proposal'>,
  person: string,
  most: number,
): AwaitedDispute[] {
  return tables.dispute.list({ where: { state: 'open' }, limit: most }).rows.flatMap((row) => {
    const { key, proposal, round } = row;
    const vote = proposals.get(proposal);
    const { joinedAt, until } = hearingTimesOf(tables, row);
    if (!awaitsOpinionFrom(row, person, joinedAt) || !vote || vote.round !== round || vote.state === 'annulled')
      return [];
    return [{ proposal, dispute: key, title: vote.title, until }];
  });
}

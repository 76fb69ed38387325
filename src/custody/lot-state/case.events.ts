// The events of a case about a handover, a lot or a refusal. Members and the parties to the case see them.
// `history/cases` decides cases. Their events are here because a ruling can overturn a siphon attempt.
import type { PartyId } from '#community';
import type { Finding, JudgeRole, DrawPool } from '#governance';
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Encrypted } from '#runtime';
import { membersAnd } from './lot.events.ts';

export const caseStream = (id: string): string => `case-${id}`;

/**
 * The stream that tracks the cases about one handover, lot or refusal. Opening or closing a case also writes to it, so
 * that each subject can have only one open case at a time. A load has a stream apart from its lot's, because whoever
 * has the lot now is no party to its cases.
 */
export const docketStream = ({ subject, isLoad }: Pick<OfCase, 'subject' | 'isLoad'>): string =>
  isLoad ? `docket-load-${subject}` : `docket-${subject}`;

/** Names a judge's seat on a case. */
export const seatKey = (id: string, judge: string): string => `${id} ${judge}`;

export const SUBJECT_KINDS = ['handover', 'lot', 'refusal'] as const;
export type SubjectKind = (typeof SUBJECT_KINDS)[number];

/** Fields included in every case event, so that its audience can be determined from the event alone. */
export interface OfCase {
  readonly case: string;
  /** Id of the transfer, the lot or the refused attempt. */
  readonly subject: string;
  /** Set if the case is about the lot as a load, between the member who brought it and the community. */
  readonly isLoad?: true;
  readonly parties: readonly PartyId[];
}

interface StatementFields {
  readonly by: string;
  readonly statement: Encrypted;
  /** SHA-256 hashes of the attached files. */
  readonly evidence: readonly string[];
}

export type CaseEvent =
  | Event<
      'CaseOpened',
      OfCase &
        StatementFields & {
          readonly about: SubjectKind;
          /**
           * Omitted if the case is about a refused request for an amount of material, rather than for a specific lot.
           */
          readonly lot?: string;
          readonly material: string;
          /** The party that brought the complaint. */
          readonly party: PartyId;
          /** Set if a member disputes the community's handover. The judges then wait for no other party's answer. */
          readonly answeredBy?: PartyId;
          /**
           * The ids of the people who took part in the handover, or entered the load. Not stored for any other case
           * about a lot, because that list would reveal entries that outside parties may not see.
           */
          readonly acted?: readonly string[];
          /** The members whom the complaint names. They are asked for their side, and are not drawn. */
          readonly named?: readonly string[];
          /** The number of judges to draw. */
          readonly panel: number;
          readonly until: Instant;
        }
    >
  /**
   * `party` is the side that the statement speaks for. It is omitted if the author speaks for neither side.
   */
  | Event<'CaseStatementAdded', OfCase & StatementFields & { readonly party?: PartyId }>
  /** The author replaced the text of the complaint or statement that they gave at the log position `entry`. */
  | Event<'CaseStatementCorrected', OfCase & Omit<StatementFields, 'evidence'> & { readonly entry: number }>
  /**
   * Anybody can repeat the draw from `seed`, `candidates` and `reserves`. `judges` is empty if everybody is involved.
   */
  | Event<
      'CaseJudgesDrawn',
      OfCase & {
        readonly office: JudgeRole;
        readonly seed: string;
        readonly candidates: readonly string[];
        readonly reserves?: readonly DrawPool[];
        readonly judges: readonly string[];
      }
    >
  /** The judge in `before` stepped aside or, with `because`, left the community. `judge` was drawn in their place. */
  | Event<
      'CaseJudgeReplaced',
      OfCase & { readonly before: string; readonly judge: string; readonly from: DrawPool; readonly because?: 'left' }
    >
  /** Replaces the judge's earlier opinion, if any. */
  | Event<'CaseOpinionGiven', OfCase & { readonly judge: string; readonly finding: Finding; readonly reasons: string }>
  | Event<'CaseRuled', OfCase & { readonly finding: Finding; readonly for: number; readonly against: number }>
  | Event<'CaseWithdrawn', OfCase & { readonly by: string }>
  /** The deadline passed without a ruling. */
  | Event<'CaseLapsed', OfCase>;

const membersAndCaseParties = ({ parties }: OfCase) => membersAnd(...parties);
const docketStreamsOf = (of: OfCase): readonly string[] => [docketStream(of)];

export const caseEvents = describeEvents<CaseEvent>({
  CaseOpened: { wire: 'cases.case-opened.v1', visibility: membersAndCaseParties, touches: docketStreamsOf },
  CaseStatementAdded: { wire: 'cases.case-statement-added.v1', visibility: membersAndCaseParties },
  CaseStatementCorrected: { wire: 'cases.case-statement-corrected.v1', visibility: membersAndCaseParties },
  CaseJudgesDrawn: { wire: 'cases.case-judges-drawn.v1', visibility: membersAndCaseParties },
  CaseJudgeReplaced: { wire: 'cases.case-judge-replaced.v1', visibility: membersAndCaseParties },
  CaseOpinionGiven: { wire: 'cases.case-opinion-given.v1', visibility: membersAndCaseParties },
  CaseRuled: { wire: 'cases.case-ruled.v1', visibility: membersAndCaseParties, touches: docketStreamsOf },
  CaseWithdrawn: { wire: 'cases.case-withdrawn.v1', visibility: membersAndCaseParties, touches: docketStreamsOf },
  CaseLapsed: { wire: 'cases.case-lapsed.v1', visibility: membersAndCaseParties, touches: docketStreamsOf },
});

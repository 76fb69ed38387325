// The events of a case about a handover, a lot or a refusal. Members and the parties to the case see them.
import type { PartyId } from '#community';
import { membersAnd } from '#custody';
import type { Bench, Finding } from '#governance';
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Encrypted } from '#runtime';

export const caseStream = (id: string): string => `case-${id}`;

/** Opening and closing a case also touch this stream, so that a subject can have only one open case at a time. */
export const docketStream = (subject: string): string => `docket-${subject}`;

export const SUBJECT_KINDS = ['handover', 'lot', 'refusal'] as const;
export type SubjectKind = (typeof SUBJECT_KINDS)[number];

/** Fields included in every case event, so that its audience can be determined from the event alone. */
export interface OfCase {
  readonly case: string;
  /** Id of the transfer, the lot or the refused attempt. */
  readonly subject: string;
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
          /** The party that complains. */
          readonly party: PartyId;
          /**
           * The people who acted in the handover. Not stored for a lot, where the list would reveal entries that
           * outside parties may not see.
           */
          readonly acted?: readonly string[];
          /** The number of judges to draw, and their deadline. */
          readonly panel: number;
          readonly until: Instant;
        }
    >
  /** `party` is omitted if the author acted in the matter but represents neither side. */
  | Event<'CaseStatementAdded', OfCase & StatementFields & { readonly party?: PartyId }>
  /**
   * Anybody can repeat the draw from `seed` and `candidates`. `judges` is empty if every office holder is disqualified.
   */
  | Event<
      'CaseJudgesDrawn',
      OfCase & {
        readonly office: Bench;
        readonly seed: string;
        readonly candidates: readonly string[];
        readonly judges: readonly string[];
      }
    >
  /** Replaces the judge's earlier opinion, if any. */
  | Event<'CaseOpinionGiven', OfCase & { readonly judge: string; readonly finding: Finding; readonly reasons: string }>
  | Event<'CaseRuled', OfCase & { readonly finding: Finding; readonly for: number; readonly against: number }>
  | Event<'CaseWithdrawn', OfCase & { readonly by: string }>
  /** The deadline passed without a ruling. */
  | Event<'CaseLapsed', OfCase>;

const visibility = ({ parties }: OfCase) => membersAnd(...parties);
const touches = ({ subject }: OfCase): readonly string[] => [docketStream(subject)];

export const caseEvents = describeEvents<CaseEvent>({
  CaseOpened: { wire: 'cases.case-opened.v1', visibility, touches },
  CaseStatementAdded: { wire: 'cases.case-statement-added.v1', visibility },
  CaseJudgesDrawn: { wire: 'cases.case-judges-drawn.v1', visibility },
  CaseOpinionGiven: { wire: 'cases.case-opinion-given.v1', visibility },
  CaseRuled: { wire: 'cases.case-ruled.v1', visibility, touches },
  CaseWithdrawn: { wire: 'cases.case-withdrawn.v1', visibility, touches },
  CaseLapsed: { wire: 'cases.case-lapsed.v1', visibility, touches },
});

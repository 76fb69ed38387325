// The events of a case about a handover, a lot or a refusal. Members and the parties to the case see them.
import type { PartyId } from '#community';
import { membersAnd } from '#custody';
import type { Bench, Finding } from '#governance';
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Sealed } from '#runtime';

export const caseStream = (id: string): string => `case-${id}`;

/** Opening and closing a case touch this stream, which keeps a subject to one case at a time. */
export const docketStream = (subject: string): string => `docket-${subject}`;

export const SUBJECT_KINDS = ['handover', 'lot', 'refusal'] as const;
export type SubjectKind = (typeof SUBJECT_KINDS)[number];

/** In every event, so that each one says by itself whom it concerns. */
export interface OfCase {
  readonly case: string;
  /** Id of the transfer, the lot or the refused attempt. */
  readonly subject: string;
  readonly parties: readonly PartyId[];
}

interface Said {
  readonly by: string;
  readonly statement: Sealed;
  /** Hashes of files. */
  readonly evidence: readonly string[];
}

export type CaseEvent =
  | Event<
      'CaseOpened',
      OfCase &
        Said & {
          readonly about: SubjectKind;
          /** Absent if a request for an amount of a material was refused. */
          readonly lot?: string;
          readonly material: string;
          /** The party that complains. */
          readonly party: PartyId;
          /** Of a handover: who acted in it. A lot's list would reveal entries that an outside party may not see. */
          readonly acted?: readonly string[];
          /** How many judges are to be drawn, and their deadline. */
          readonly panel: number;
          readonly until: Instant;
        }
    >
  /** Without `party`, it comes from somebody who acted in the matter but speaks for no side. */
  | Event<'CaseStatementAdded', OfCase & Said & { readonly party?: PartyId }>
  /** `seed` and `candidates` let anybody repeat the draw. `judges` is empty if everybody is barred. */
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

// The events of a session's minutes: its notes, its agreements, their approval and objections. Each session's minutes have their own
// stream, because they can be corrected long after it has ended.
import { describeEvents, type Day, type Event, type Instant } from '#kernel';
import type { Encrypted } from '#runtime';
import { sessionReaders, type AgendaItem } from '../session.events.ts';

export const minutesStream = (session: string): string => `minutes-${session}`;

/** What a session agreed. It is on record, but the service enforces nothing by it. */
export interface AgreementTerms {
  /** What was agreed. */
  readonly text: string;
  /** Id of the member who does it. */
  readonly who?: string;
  /** The day by which it is to be done, such as `2147-03-21`. */
  readonly due?: Day;
  /** Id of the earlier agreement that it replaces, once its minutes are approved. */
  readonly replaces?: string;
}

/** The wording of minutes: 1 before version 1.4, 2 with 1.4, 3 with 1.5, 4 with 1.6, 5 with 2.0, and 6 since 3.0. */
export type Edition = 1 | 2 | 3 | 4 | 5 | 6;
export const LATEST_EDITION = 6;

type InMinutes = { readonly session: string; readonly by: string };
type OnAgreement = InMinutes & { readonly agreement: string };

export type MinutesEvent =
  /** The outcome of an agenda item. A later note replaces an earlier one. */
  | Event<'ItemNoted', InMinutes & { readonly item: AgendaItem; readonly note: string }>
  /** Without `item`, it was agreed outside the agenda. `withSession` marks those entered together with a past session. */
  | Event<
      'AgreementRecorded',
      OnAgreement &
        AgreementTerms & {
          readonly item?: AgendaItem;
          readonly withSession?: true;
          /**
           * At a council’s session: the id of the proposal that this task carries out, or null for none. Before 3.0 it was
           * unset, and a task had its proposal’s words.
           */
          readonly decision?: string | null;
        }
    >
  | Event<'AgreementCorrected', OnAgreement & AgreementTerms>
  /** The agreement was recorded by mistake. */
  | Event<'AgreementStruck', OnAgreement>
  | Event<
      'AgreementTicked',
      OnAgreement & {
        /** False if an earlier tick is taken back. */
        readonly done: boolean;
      }
    >
  /** A session that was held without the service, perhaps before the founding, and entered afterwards. */
  | Event<
      'PastSessionEntered',
      InMinutes & {
        readonly title: string;
        readonly place?: string;
        /** The day on which it was held. */
        readonly heldOn: Day;
        /** The start of that day. */
        readonly beginsAt: Instant;
        /** Set if the council met, and not the members. */
        readonly council?: true;
      }
    >
  /** Corrects the minutes' list of those present. It changes no roll, quorum or count. */
  | Event<
      'AttendanceCorrected',
      InMinutes & {
        readonly person: string;
        /** Whether the minutes list the person from now on. */
        readonly present: boolean;
      }
    >
  /** Without `agreement`, the objection is to the minutes as a whole. */
  | Event<
      'MinutesObjectedTo',
      InMinutes & {
        readonly objection: string;
        readonly agreement?: string;
        /** What is wrong. */
        readonly statement: Encrypted;
      }
    >
  | Event<'MinutesObjectionWithdrawn', InMinutes & { readonly objection: string }>
  /** `by` confirms that a later session approved the minutes as they stood. */
  | Event<
      'MinutesApproved',
      InMinutes & {
        /** Id of the later session. */
        readonly approvedIn: string;
        /** Minutes keep the words that they were approved with. It is 2 from version 1.4, 3 from 1.5, 4 from 1.6, 5 from 2.0, and 6 from 3.0. */
        readonly edition?: 2 | 3 | 4 | 5 | 6;
      }
    >;

/** A note or an agreement is as private as its item. */
const noteReaders = ({ session, item }: InMinutes & { readonly item: AgendaItem }) => [
  { decision: session, ...('proposal' in item && { part: item.proposal }) },
];

const agreementReaders = ({ session, agreement }: OnAgreement) => [{ decision: session, part: agreement }];

export const minutesEvents = describeEvents<MinutesEvent>({
  ItemNoted: { wire: 'governance.item-noted.v1', visibility: noteReaders },
  AgreementRecorded: { wire: 'governance.agreement-recorded.v1', visibility: agreementReaders },
  AgreementCorrected: { wire: 'governance.agreement-corrected.v1', visibility: agreementReaders },
  AgreementStruck: { wire: 'governance.agreement-struck.v1', visibility: agreementReaders },
  AgreementTicked: { wire: 'governance.agreement-ticked.v1', visibility: agreementReaders },
  PastSessionEntered: { wire: 'governance.past-session-entered.v1', visibility: sessionReaders },
  AttendanceCorrected: {
    wire: 'governance.attendance-corrected.v1',
    visibility: 'community',
    routineOf: ({ person }) => person,
  },
  MinutesObjectedTo: { wire: 'governance.minutes-objected-to.v1', visibility: 'community' },
  MinutesObjectionWithdrawn: { wire: 'governance.minutes-objection-withdrawn.v1', visibility: 'community' },
  MinutesApproved: { wire: 'governance.minutes-approved.v1', visibility: sessionReaders },
});

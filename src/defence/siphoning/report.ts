// A member's report that an outsider tried to get material, in person or by phone. Such a report is unverified, so it
// never counts towards a clause's limit on refused requests.
import { communityRejections, isExternal, isMember, type Material, type Membership, type Party } from '#community';
import { sabotageRejections } from '../sabotage/index.ts';
import {
  accept,
  decider,
  defined,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
} from '#kernel';
import type { Encrypted } from '#runtime';
import type { ReportAttempt, WithdrawAttemptReport } from './report.commands.ts';

export const reportStream = (report: string): string => `reported-attempt-${report}`;

export const CHANNELS = ['gate', 'phone', 'other'] as const;
export type Channel = (typeof CHANNELS)[number];

type AttemptReported = Event<
  'AttemptReported',
  {
    readonly report: string;
    readonly reporter: string;
    readonly channel: Channel;
    /** Omitted if the party is unknown or not registered. */
    readonly party?: string;
    readonly material?: string;
    /** The member's account of what happened. */
    readonly statement: Encrypted;
    readonly occurredAt?: Instant;
  }
>;

export type AttemptReportEvent = AttemptReported | Event<'AttemptReportWithdrawn', { readonly report: string }>;

// Only members see a report. The party that it names does not.
export const attemptReportEvents = describeEvents<AttemptReportEvent>({
  AttemptReported: { wire: 'defence.attempt-reported.v1', visibility: 'community' },
  AttemptReportWithdrawn: { wire: 'defence.attempt-report-withdrawn.v1', visibility: 'community' },
});

const siphoningRejections = defineRejections({
  MayNotReportAttempt: [403, 'only active members can record an attempt', 'Tell a member what happened.'],
  NoSuchAttemptReport: [404, 'there is no such report', 'It may have been withdrawn already.'],
  NotYourAttemptReport: [
    403,
    'only the member who made a report can withdraw it',
    'Ask them, or record what you know.',
  ],
  NotAnOutsideParty: [
    422,
    'this is not a registered outside party',
    'Choose another, or leave the party out and say who it was in your report.',
  ],
});

export interface AttemptReportContext extends Act {
  readonly membership: Membership;
  readonly party: Party | undefined;
  readonly material: Material | undefined;
}

/** Who made the report; null before it is made and once it is withdrawn. */
const reporterFold: Fold<AttemptReportEvent, string | null> = {
  name: 'reported-attempt',
  initial: null,
  evolve(reporter, { type, data }) {
    if (type === 'AttemptReported') return data.reporter;
    return type === 'AttemptReportWithdrawn' ? null : ignoreUnknown(reporter, type);
  },
};

export const reportAttemptDecider = decider<AttemptReportEvent, string | null>()({
  ...reporterFold,
  decide: {
    ReportAttempt(command: ReportAttempt, _, context: AttemptReportContext): Decision<AttemptReportEvent> {
      const { channel, party, material, statement } = command;
      if (!isMember(context.membership)) return refuse(siphoningRejections.MayNotReportAttempt());
      if (context.party && !isExternal(context.party)) return refuse(siphoningRejections.NotAnOutsideParty());
      if (material !== undefined && context.material?.status !== 'registered')
        return refuse(communityRejections.NotInTheCatalogue({ materials: [material] }));
      const occurredAt = command.occurredAt === undefined ? undefined : instantOf(msOf(command.occurredAt));
      if (occurredAt !== undefined && occurredAt > context.now)
        return refuse(sabotageRejections.NotYetHappened({ occurredAt }));
      const report = { report: context.newId(), reporter: context.actor, channel, statement };
      return accept({ type: 'AttemptReported', data: { ...report, ...defined({ party, material, occurredAt }) } });
    },
  },
});

export const withdrawReportDecider = decider<AttemptReportEvent, string | null>()({
  ...reporterFold,
  decide: {
    WithdrawAttemptReport({ report }: WithdrawAttemptReport, reporter, { actor }: Act): Decision<AttemptReportEvent> {
      if (reporter === null) return refuse(siphoningRejections.NoSuchAttemptReport());
      if (reporter !== actor) return refuse(siphoningRejections.NotYourAttemptReport());
      return accept({ type: 'AttemptReportWithdrawn', data: { report } });
    },
  },
});

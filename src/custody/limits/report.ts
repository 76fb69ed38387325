// A reporting clause requires a party that holds or receives a material to file reports regularly. Missed deadlines are
// recorded.
import {
  protocolBindingsAt,
  clauseKey,
  evaluateClauses,
  holdsRole,
  findProtocolInForce,
  coversMaterial,
  type Charter,
  type Membership,
  type PartyId,
  type Reporting,
} from '#community';
import {
  accept,
  after,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import { actsFor, isInNameOf, isUnrepresented, type Holder } from '../lot-state/holder.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { DueReport, FileReport, JudgeReport, OweReport } from './report.commands.ts';

export const reportsStream = (party: PartyId): string => `reports-${party}`;

/** A party's duty to report under one clause. */
export interface Duty {
  readonly party: PartyId;
  readonly protocol: string;
  /** The clause's id. */
  readonly clause: string;
}

export type ReportEvent =
  /** `due` is the deadline. If it is missing, no report is required any more. */
  | Event<'ReportOwed', Duty & { readonly due?: Instant }>
  /** `due` is the deadline for the next report. */
  | Event<'ReportFiled', Duty & { readonly statement: string; readonly due: Instant }>
  /**
   * The deadline passed without a report. Whether the report counts as missed is decided next, from what the party held
   * or had received at this log position.
   */
  | Event<'ReportFellDue', Duty & { readonly due: Instant }>
  | Event<'ReportMissed', Duty & { readonly due: Instant }>;

const whoMaySeeReport = ({ party }: Duty) => ['community' as const, { party }];

export const reportEvents = describeEvents<ReportEvent>({
  ReportOwed: { wire: 'custody.report-owed.v1', visibility: whoMaySeeReport },
  ReportFiled: { wire: 'custody.report-filed.v1', visibility: whoMaySeeReport },
  ReportFellDue: { wire: 'custody.report-fell-due.v1', visibility: whoMaySeeReport },
  ReportMissed: { wire: 'custody.report-missed.v1', visibility: whoMaySeeReport },
});

const reportRejections = defineRejections({
  NotTheParty: [
    403,
    'you cannot report for this party',
    'Ask the holder, or someone who represents them for transfers, to file the report. A keeper files for a party without an account.',
  ],
  NothingToReport: [
    409,
    'this party owes no report under that clause',
    'Check that you chose the right party, protocol and clause.',
  ],
});

interface OutstandingReport {
  /** The time of the last report or, before the first one, the time when the duty began. */
  readonly last: Instant;
  /** The log position of the event that set `last`. */
  readonly since: number;
  readonly due: Instant;
  /** The log position at which the deadline was noted as passed. */
  readonly fellDue?: number;
  readonly missed?: true;
}

/** A party's outstanding reports, keyed by `clauseKey`. */
export type ReportBook = Readonly<Record<string, OutstandingReport>>;

function evolve(state: ReportBook, event: Recorded<ReportEvent>): ReportBook {
  const key = clauseKey(event.data.protocol, event.data.clause);
  const { [key]: owed, ...others } = state;
  const begun = { last: instantOf(event.time), since: event.position };
  switch (event.type) {
    case 'ReportOwed':
      return event.data.due === undefined
        ? others
        : {
            ...others,
            [key]: { last: owed?.last ?? begun.last, since: owed?.since ?? begun.since, due: event.data.due },
          };
    case 'ReportFiled':
      return { ...others, [key]: { ...begun, due: event.data.due } };
    case 'ReportFellDue':
      return owed ? { ...others, [key]: { ...owed, fellDue: event.position } } : state;
    case 'ReportMissed':
      return owed ? { ...others, [key]: { ...owed, missed: true } } : state;
    default:
      return ignoreUnknown(state, event);
  }
}

const requiresReportFrom = (clause: Reporting, party: PartyId): boolean => !(clause.exceptions ?? []).includes(party);

/** Finds the duty's clause, if it is in force and applies to the party. */
export function findReportingClause(charter: Charter, { protocol, clause: id, party }: Duty): Reporting | undefined {
  const clause = findProtocolInForce(charter, protocol)?.clauses.find((one) => one.id === id);
  return clause?.kind === 'reporting' && requiresReportFrom(clause, party) ? clause : undefined;
}

/**
 * The reports that the clauses in force require from a holder of this material. The community itself never has to
 * report.
 */
export function listRequiredReports(
  charter: Charter,
  { id: party, kind }: Pick<Holder, 'id' | 'kind'>,
  material: string,
): readonly Duty[] {
  if (charter.status === 'absent' || kind === 'community') return [];
  return charter.protocols.flatMap(({ protocol, clauses }) =>
    clauses.flatMap((clause) =>
      clause.kind === 'reporting' && coversMaterial(clause, material) && requiresReportFrom(clause, party)
        ? [{ party, protocol, clause: clause.id }]
        : [],
    ),
  );
}

/** When the clause's current wording came into force. Undefined if the clause is not in force. */
const clauseInForceSince = (charter: Charter, { protocol, clause }: Duty): Instant | undefined =>
  findProtocolInForce(charter, protocol)?.clausesSince[clause];

/**
 * The reporting period starts at the last report, or when the clause's current wording came into force if that is
 * later.
 */
function reportingPeriodStart(charter: Charter, duty: Duty, last: Instant): Instant {
  const since = clauseInForceSince(charter, duty) ?? last;
  return since > last ? since : last;
}

interface ReportContext {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  readonly holder: Holder;
  /** Whether the party held the material when the report fell due, or had received any since its last report. */
  readonly holds: boolean;
}

type Context = ReportContext & Act;

export const reportDecider = decider<ReportEvent, ReportBook>()({
  name: 'reports',
  initial: {},
  evolve,
  decide: {
    FileReport({ statement, ...duty }: FileReport, state, context: Context): Decision<ReportEvent> {
      const { charter, holder, membership, now } = context;
      const isPassedOn = holdsRole(membership, 'keeper') && isUnrepresented(holder, now);
      if (!isPassedOn && !actsFor(holder, { act: context, membership }, 'transfers'))
        return refuse(reportRejections.NotTheParty());
      if (!isInNameOf(context, holder)) return refuse(custodyRejections.InAnotherName());
      const clause = findReportingClause(charter, duty);
      if (!clause || !state[clauseKey(duty.protocol, duty.clause)]) return refuse(reportRejections.NothingToReport());
      return accept({ type: 'ReportFiled', data: { ...duty, statement, due: after(now, clause.every) } });
    },

    /** Sets the deadline even if there already is one, because an amended clause may change it. */
    OweReport(duty: OweReport, state, { charter, actor, now }: Context): Decision<ReportEvent> {
      if (actor !== SYSTEM_ACTOR) return refuse(reportRejections.NothingToReport());
      const clause = findReportingClause(charter, duty);
      const { last = now, missed, due = now } = state[clauseKey(duty.protocol, duty.clause)] ?? {};
      // Re-enacting a clause unchanged does not excuse a missed report.
      if (clause && missed && (clauseInForceSince(charter, duty) ?? now) < due)
        return accept({ type: 'ReportMissed', data: { ...duty, due } });
      return accept({
        type: 'ReportOwed',
        data: clause
          ? { ...duty, due: after(missed ? now : reportingPeriodStart(charter, duty, last), clause.every) }
          : { ...duty },
      });
    },

    DueReport(duty: DueReport, state, { actor, now }: Context): Decision<ReportEvent> {
      const owed = state[clauseKey(duty.protocol, duty.clause)];
      if (actor !== SYSTEM_ACTOR || !owed || owed.missed || now < owed.due)
        return refuse(reportRejections.NothingToReport());
      return accept({ type: 'ReportFellDue', data: { ...duty, due: owed.due } });
    },

    JudgeReport(duty: JudgeReport, state, { charter, holds, actor, now }: Context): Decision<ReportEvent> {
      const { protocol, clause: id } = duty;
      const owed = state[clauseKey(protocol, id)];
      if (actor !== SYSTEM_ACTOR || owed?.fellDue === undefined || owed.missed)
        return refuse(reportRejections.NothingToReport());
      const clause = findReportingClause(charter, duty);
      if (!clause || !holds) return accept({ type: 'ReportOwed', data: { ...duty } });
      const last = reportingPeriodStart(charter, duty, owed.last);
      const isAsked = !evaluateClauses(protocolBindingsAt(charter, now), {
        act: 'due',
        protocol,
        clause: id,
        last,
        at: now,
      }).allowed;
      if (isAsked) return accept({ type: 'ReportMissed', data: { ...duty, due: owed.due } });
      // The clause now allows more time, or is suspended.
      const due = after(last, clause.every);
      return accept({ type: 'ReportOwed', data: { ...duty, due: due > now ? due : after(now, clause.every) } });
    },
  },
});

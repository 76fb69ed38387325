// Reports: who holds or gets what a clause wants reported owes a report by a deadline, again and again. What does not come is on record.
import {
  bindingsOf,
  clauseKey,
  evaluate,
  holdsRole,
  inForceAs,
  isAbout,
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
  instantOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import { actsFor, isInNameOf, isUnrepresented, type Holder } from '../lots/holder.ts';
import { custodyRejections } from '../rejections.ts';
import type { DueReport, FileReport, JudgeReport, OweReport } from './report.commands.ts';

export const reportsStream = (of: PartyId): string => `reports-${of}`;

/** What is to be reported by whom. */
export interface Duty {
  readonly party: PartyId;
  readonly protocol: string;
  /** Id of the clause. */
  readonly clause: string;
}

export type ReportEvent =
  /** `due`: until when. Absent: nothing is owed any more. */
  | Event<'ReportOwed', Duty & { readonly due?: Instant }>
  /** `due`: when the next one is. */
  | Event<'ReportFiled', Duty & { readonly statement: string; readonly due: Instant }>
  /** Its day has come, and it has not: what the party holds at this place of the log decides whether it had to. */
  | Event<'ReportFellDue', Duty & { readonly due: Instant }>
  | Event<'ReportMissed', Duty & { readonly due: Instant }>;

const concerned = ({ party }: Duty) => ['community' as const, { party }];

export const reportEvents = describeEvents<ReportEvent>({
  ReportOwed: { wire: 'custody.report-owed.v1', visibility: concerned },
  ReportFiled: { wire: 'custody.report-filed.v1', visibility: concerned },
  ReportFellDue: { wire: 'custody.report-fell-due.v1', visibility: concerned },
  ReportMissed: { wire: 'custody.report-missed.v1', visibility: concerned },
});

export const reportRejections = defineRejections({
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

interface Owed {
  /** The last report; before the first one, when it came to be owed. */
  readonly last: Instant;
  /** Position of that. */
  readonly since: number;
  readonly due: Instant;
  /** Position at which it fell due. */
  readonly fellDue?: number;
  readonly missed?: true;
}

/** By `clauseKey`. */
export type ReportBook = Readonly<Record<string, Owed>>;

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
      return state;
  }
}

export const asksReportOf = (clause: Reporting, party: PartyId): boolean => !(clause.exceptions ?? []).includes(party);

/** The clause, where it is in force and binds the party. */
export function reportingClause(charter: Charter, { protocol, clause: id, party }: Duty): Reporting | undefined {
  const clause = inForceAs(charter, protocol)?.clauses.find((one) => one.id === id);
  return clause?.kind === 'reporting' && asksReportOf(clause, party) ? clause : undefined;
}

/** What the clauses in force want reported of a material by who has it; the community itself reports to nobody. */
export function reportsAsked(
  charter: Charter,
  { id: party, kind }: Pick<Holder, 'id' | 'kind'>,
  material: string,
): readonly Duty[] {
  if (charter.status === 'absent' || kind === 'community') return [];
  return charter.protocols.flatMap(({ protocol, clauses }) =>
    clauses.flatMap((clause) =>
      clause.kind === 'reporting' && isAbout(clause, material) && asksReportOf(clause, party)
        ? [{ party, protocol, clause: clause.id }]
        : [],
    ),
  );
}

/** Since when a clause in force says what it says; undefined where it is not in force. */
const saidSince = (charter: Charter, { protocol, clause }: Duty): Instant | undefined =>
  inForceAs(charter, protocol)?.clausesSince[clause];

/** From when on the time for a report runs: since the last one, or since the clause came to say so. */
function runsFrom(charter: Charter, duty: Duty, last: Instant): Instant {
  const since = saidSince(charter, duty) ?? last;
  return since > last ? since : last;
}

export interface ReportContext {
  readonly charter: Charter;
  /** The actor's. */
  readonly membership: Membership;
  readonly holder: Holder;
  /** Whether the party had any of it, when it reported last or when the next report fell due. */
  readonly holds: boolean;
}

type Context = ReportContext & Act;

export const reports = decider<ReportEvent, ReportBook>()({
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
      const clause = reportingClause(charter, duty);
      if (!clause || !state[clauseKey(duty.protocol, duty.clause)]) return refuse(reportRejections.NothingToReport());
      return accept({ type: 'ReportFiled', data: { ...duty, statement, due: after(now, clause.every) } });
    },

    /** Also where it is owed already: another text may ask for it earlier, or later. */
    OweReport(duty: OweReport, state, { charter, actor, now }: Context): Decision<ReportEvent> {
      if (actor !== SYSTEM_ACTOR) return refuse(reportRejections.NothingToReport());
      const clause = reportingClause(charter, duty);
      const { last = now, missed, due = now } = state[clauseKey(duty.protocol, duty.clause)] ?? {};
      // A text that takes the clause over as it was forgives nothing.
      if (clause && missed && (saidSince(charter, duty) ?? now) < due)
        return accept({ type: 'ReportMissed', data: { ...duty, due } });
      return accept({
        type: 'ReportOwed',
        data: clause
          ? { ...duty, due: after(missed ? now : runsFrom(charter, duty, last), clause.every) }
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
      const clause = reportingClause(charter, duty);
      if (!clause || !holds) return accept({ type: 'ReportOwed', data: { ...duty } });
      const last = runsFrom(charter, duty, owed.last);
      const isAsked = !evaluate(bindingsOf(charter, now), { act: 'due', protocol, clause: id, last, at: now }).allowed;
      if (isAsked) return accept({ type: 'ReportMissed', data: { ...duty, due: owed.due } });
      // The clause gives more time by now, or is suspended.
      const due = after(last, clause.every);
      return accept({ type: 'ReportOwed', data: { ...duty, due: due > now ? due : after(now, clause.every) } });
    },
  },
});

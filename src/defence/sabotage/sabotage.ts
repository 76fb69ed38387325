// Events and deciders for a sabotage report, which is confirmed once enough other members corroborate it.
import { evidenceRejections, isMember, type Evidence, type EvidenceHash, type Membership } from '#community';
import {
  accept,
  after,
  decider,
  defined,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Audience,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Recorded,
} from '#kernel';
import type { Encrypted } from '#runtime';
import { FINDINGS, type IncidentEvent } from '../incidents/index.ts';
import type { AddSabotageEvidence, CorroborateSabotage, DeclineToCorroborate } from './sabotage.commands.ts';

export type SabotageId = string;

export const sabotageStream = (sabotage: SabotageId): string => `sabotage-${sabotage}`;

/** The maximum number of files in one report. */
export const MAX_EVIDENCE = 50;

export type SabotageEvent =
  | Event<
      'SabotageReported',
      {
        readonly sabotage: SabotageId;
        /** Id of the facility. A report names either a facility or a place. */
        readonly facility?: string;
        /** Id of the place. */
        readonly place?: string;
        /** The place’s name at the time. */
        readonly location?: string;
        /** Id of the member who made the report. */
        readonly reporter: string;
        /** What the reporter saw. */
        readonly statement: Encrypted;
        /** SHA-256 hashes of the attached files. */
        readonly evidence: readonly EvidenceHash[];
        /** When it happened, if the reporter said so. */
        readonly occurredAt?: Instant;
        /** How many other members must corroborate the report, according to the charter at the time it was made. */
        readonly needed: number;
      }
    >
  | Event<
      'SabotageCorroborated',
      {
        readonly sabotage: SabotageId;
        readonly facility?: string;
        /** Id of the witness. */
        readonly by: string;
        /** What the witness saw. */
        readonly statement?: Encrypted;
      }
    >
  | Event<
      'SabotageEvidenceAdded',
      {
        readonly sabotage: SabotageId;
        readonly facility?: string;
        readonly by: string;
        readonly evidence: readonly EvidenceHash[];
      }
    >
  | Event<
      'SabotageConfirmed',
      {
        readonly sabotage: SabotageId;
        readonly facility?: string;
        /** How many witnesses the report needed, besides the reporter. */
        readonly k: number;
      }
    >
  /** Replaces the reporter's words, and the time if any. Witnesses and evidence stay. */
  | Event<
      'SabotageReportCorrected',
      {
        readonly sabotage: SabotageId;
        readonly facility?: string;
        readonly by: string;
        readonly statement: Encrypted;
        readonly occurredAt?: Instant;
      }
    >
  /** The reporter takes back their words. The report stays, with its time, witnesses and evidence. */
  | Event<
      'SabotageStatementWithdrawn',
      { readonly sabotage: SabotageId; readonly facility?: string; readonly by: string }
    >
  /** A witness takes back their words. Their confirmation stays. */
  | Event<
      'WitnessStatementWithdrawn',
      { readonly sabotage: SabotageId; readonly facility?: string; readonly by: string }
    >
  /** The member saw nothing, and is not asked again. It does not count against the report. */
  | Event<'CorroborationDeclined', { readonly sabotage: SabotageId; readonly by: string }>;

/** Sabotage events are visible to members and to the facility's representatives. */
export const sabotageVisibility = ({ facility }: { readonly facility?: string | null }): readonly Audience[] =>
  facility ? ['community', { party: facility }] : ['community'];

export const sabotageEvents = describeEvents<SabotageEvent>({
  SabotageReported: { wire: 'defence.sabotage-reported.v1', visibility: sabotageVisibility },
  SabotageCorroborated: { wire: 'defence.sabotage-corroborated.v1', visibility: sabotageVisibility },
  SabotageEvidenceAdded: { wire: 'defence.sabotage-evidence-added.v1', visibility: sabotageVisibility },
  SabotageConfirmed: { wire: 'defence.sabotage-confirmed.v1', visibility: sabotageVisibility },
  SabotageReportCorrected: { wire: 'defence.sabotage-report-corrected.v1', visibility: sabotageVisibility },
  SabotageStatementWithdrawn: {
    wire: 'defence.sabotage-statement-withdrawn.v1',
    visibility: sabotageVisibility,
    // It is written to the incident's stream if it goes with a note.
    touches: ({ sabotage }) => [sabotageStream(sabotage)],
  },
  WitnessStatementWithdrawn: { wire: 'defence.witness-statement-withdrawn.v1', visibility: sabotageVisibility },
  CorroborationDeclined: { wire: 'defence.corroboration-declined.v1', visibility: ({ by }) => [{ person: by }] },
});

export const sabotageRejections = defineRejections({
  MayNotReport: [403, 'only members in good standing can report or confirm sabotage', 'Tell a member what you saw.'],
  NotAFacility: [422, 'this is not a registered facility', 'Choose one that is, or name the place instead.'],
  NotYetHappened: [422, 'the time you entered is in the future', 'Enter when the incident happened.'],
  HappenedAfterReport: [422, 'the time you entered is after you made the report', 'Enter when it happened.'],
  HappenedLongAgo: [
    422,
    'this is over a year before the report',
    'Check the year. If it is right, give the date in your text instead.',
  ],
  NoSuchReport: [404, 'this report could not be found', 'Check the link, or look for it in the list.'],
  ReportNeedsPlace: [409, 'this incident has no place yet', 'Say where it is on the incident’s page first.'],
  NotTheReporter: [403, 'only its author can change a report', 'Write what you know in a note on the incident.'],
  StatementWithdrawnAlready: [409, 'you have already withdrawn these words', 'You do not need to do anything else.'],
  OwnReport: [403, 'you cannot confirm your own report', 'Ask other members who saw what happened.'],
  CorroboratedAlready: [409, 'you have already confirmed this report', 'You do not need to do anything else.'],
  DeclinedAlready: [409, 'you have already said that you saw nothing', 'You do not need to do anything else.'],
  NotAWitness: [
    403,
    'only the reporter and those who confirmed the report can add files',
    'Ask one of them to add yours.',
  ],
  EvidenceAttachedAlready: [409, 'this file is already part of the report', 'You do not need to do anything else.'],
  TooMuchEvidence: [422, `a report can have at most ${MAX_EVIDENCE} files`, 'Make a new report for the others.'],
  ConfirmingEnded: [
    409,
    'this was closed as an accident or a false alarm, so it can no longer be confirmed',
    'If you think that is wrong, ask the reporter or a steward to reopen it.',
  ],
  SabotageConfirmedAlready: [
    409,
    'enough members have already confirmed this report',
    'You do not need to do anything else.',
  ],
});

/** A report starts as `reported`, and becomes `confirmed` with enough corroborations. Its incident's finding overrides both. */
export const SABOTAGE_STATES = ['reported', 'confirmed', ...FINDINGS] as const;
export type SabotageState = (typeof SABOTAGE_STATES)[number];

export type Sabotage =
  | { readonly status: 'absent' }
  | {
      readonly status: 'reported' | 'confirmed';
      readonly facility: string | undefined;
      readonly reporter: string;
      readonly needed: number;
      /** The ids of the members who corroborated the report, in order. */
      readonly corroborators: readonly string[];
      /** Those of them whose words stand. */
      readonly quoted: readonly string[];
      /** The ids of the members who said that they saw nothing. */
      readonly declined: readonly string[];
      readonly evidence: readonly EvidenceHash[];
      readonly reportedAt: Instant;
      readonly occurredAt: Instant | undefined;
      readonly corrections: number;
      readonly isWithdrawn: boolean;
    };

export interface CorroborationContext extends Act {
  readonly membership: Membership;
}

interface WitnessContext extends CorroborationContext {
  /** Whether the report's incident is closed as an accident or a false alarm. */
  readonly hasFinding: boolean;
}

export interface AddEvidenceContext extends CorroborationContext {
  /** The state of each piece of evidence that the command names. */
  readonly evidence: readonly Evidence[];
}

/** Catches a mistyped year. */
export const isLongAgo = (occurredAt: Instant | undefined, reportedAt: Instant): boolean =>
  occurredAt !== undefined && msOf(occurredAt) < msOf(after(reportedAt, { days: -366 }));

const squeeze = (text: string | null): string => text?.replaceAll(/\s+/g, ' ').trim() ?? '';

const MIN_WORDS_IN_A_QUOTE = 3;

/** Whether a report's statement has all the words of a note. A word or two can recur by chance, so they must be a line. */
export function isQuotedIn(statement: string | null, note: string | null): boolean {
  const quote = squeeze(note);
  if (quote.split(' ').length >= MIN_WORDS_IN_A_QUOTE) return squeeze(statement).includes(quote);
  return quote === '' || (statement ?? '').split('\n').some((line) => squeeze(line) === quote);
}

export const findUnfiledHashes = (hashes: readonly EvidenceHash[], states: readonly Evidence[]): EvidenceHash[] =>
  hashes.filter((_, index) => states[index]?.status !== 'filed');

function evolve(state: Sabotage, event: Recorded<SabotageEvent>): Sabotage {
  if (event.type === 'SabotageReported') {
    const { facility, reporter, needed, evidence, occurredAt } = event.data;
    const wording = { reportedAt: instantOf(event.time), occurredAt, corrections: 0, isWithdrawn: false };
    return {
      status: 'reported',
      facility,
      reporter,
      needed,
      evidence,
      corroborators: [],
      quoted: [],
      declined: [],
      ...wording,
    };
  }
  if (state.status === 'absent') return state;
  switch (event.type) {
    case 'SabotageCorroborated': {
      const { by, statement } = event.data;
      const quoted = statement === undefined ? state.quoted : [...state.quoted, by];
      return { ...state, corroborators: [...state.corroborators, by], quoted };
    }
    case 'WitnessStatementWithdrawn':
      return { ...state, quoted: state.quoted.filter((person) => person !== event.data.by) };
    case 'CorroborationDeclined':
      return { ...state, declined: [...state.declined, event.data.by] };
    case 'SabotageEvidenceAdded':
      return { ...state, evidence: [...state.evidence, ...event.data.evidence] };
    case 'SabotageConfirmed':
      return { ...state, status: 'confirmed' };
    case 'SabotageReportCorrected':
      return { ...state, occurredAt: event.data.occurredAt, corrections: state.corrections + 1, isWithdrawn: false };
    case 'SabotageStatementWithdrawn':
      return { ...state, isWithdrawn: true };
    default:
      return ignoreUnknown(state, event);
  }
}

export const sabotageFold: Fold<SabotageEvent, Sabotage> = { name: 'sabotage', initial: { status: 'absent' }, evolve };

/** The id of a report's incident, from the alarm that was written with it. Null for a report older than incidents. */
export const incidentOfReportFold: Fold<SabotageEvent | IncidentEvent, string | null> = {
  name: 'incident-of-report',
  initial: null,
  evolve(state, { type, data }) {
    if (type === 'IncidentOpened' || type === 'AlarmJoined' || type === 'IncidentReportAdded') return data.incident;
    return state;
  },
};

export const addEvidenceDecider = decider<SabotageEvent, Sabotage>()({
  ...sabotageFold,
  decide: {
    AddSabotageEvidence(
      command: AddSabotageEvidence,
      state: Sabotage,
      context: AddEvidenceContext,
    ): Decision<SabotageEvent> {
      const { membership, actor } = context;
      if (!isMember(membership)) return refuse(sabotageRejections.MayNotReport());
      if (state.status === 'absent') return refuse(sabotageRejections.NoSuchReport());
      const { facility, reporter, corroborators } = state;
      if (actor !== reporter && !corroborators.includes(actor)) return refuse(sabotageRejections.NotAWitness());
      const missing = findUnfiledHashes(command.evidence, context.evidence);
      if (missing.length > 0) return refuse(evidenceRejections.EvidenceNotFiled({ missing }));
      const evidence = command.evidence.filter((hash) => !state.evidence.includes(hash));
      if (evidence.length === 0) return refuse(sabotageRejections.EvidenceAttachedAlready());
      if (state.evidence.length + evidence.length > MAX_EVIDENCE) return refuse(sabotageRejections.TooMuchEvidence());
      return accept({
        type: 'SabotageEvidenceAdded',
        data: { sabotage: command.sabotage, ...defined({ facility }), by: actor, evidence },
      });
    },
  },
});

/** Runs `decide` if the report still waits for the actor to say what they saw. */
function answerReport(
  state: Sabotage,
  { membership, actor, hasFinding }: WitnessContext,
  decide: (report: Exclude<Sabotage, { status: 'absent' }>) => Decision<SabotageEvent>,
): Decision<SabotageEvent> {
  if (!isMember(membership)) return refuse(sabotageRejections.MayNotReport());
  if (state.status === 'absent') return refuse(sabotageRejections.NoSuchReport());
  if (hasFinding) return refuse(sabotageRejections.ConfirmingEnded());
  if (actor === state.reporter) return refuse(sabotageRejections.OwnReport());
  if (state.corroborators.includes(actor)) return refuse(sabotageRejections.CorroboratedAlready());
  if (state.status === 'confirmed') return refuse(sabotageRejections.SabotageConfirmedAlready());
  return decide(state);
}

export const corroborationDecider = decider<SabotageEvent, Sabotage>()({
  ...sabotageFold,
  decide: {
    CorroborateSabotage({ sabotage, statement }: CorroborateSabotage, state: Sabotage, context: WitnessContext) {
      return answerReport(state, context, ({ facility, corroborators, needed }) => {
        const report = { sabotage, ...defined({ facility }) };
        const corroborated: SabotageEvent = {
          type: 'SabotageCorroborated',
          data: { ...report, by: context.actor, ...defined({ statement }) },
        };
        if (corroborators.length + 1 < needed) return accept(corroborated);
        return accept<SabotageEvent>(corroborated, { type: 'SabotageConfirmed', data: { ...report, k: needed } });
      });
    },

    DeclineToCorroborate({ sabotage }: DeclineToCorroborate, state: Sabotage, context: WitnessContext) {
      return answerReport(state, context, ({ declined }) =>
        declined.includes(context.actor)
          ? refuse(sabotageRejections.DeclinedAlready())
          : accept({ type: 'CorroborationDeclined', data: { sabotage, by: context.actor } }),
      );
    },
  },
});

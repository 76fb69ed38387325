// How an incident stands. Every page, list, download and email asks here, so that none tells an outdated suspicion.
import type { Viewer } from '#kernel';
import type { IncidentKind } from './incident.events.ts';
import type { IncidentState } from './incident.ts';

export type IncidentStanding = IncidentState | 'accident';

/** The endings which say that nobody is to blame. */
export const FINDINGS = ['accident', 'false-alarm'] as const;
export type Finding = (typeof FINDINGS)[number];

export interface Ended {
  readonly state: IncidentState;
  readonly isAccident?: boolean | undefined;
}

export const standingOf = ({ state, isAccident }: Ended): IncidentStanding => (isAccident ? 'accident' : state);

/** Undefined unless the incident is closed as an accident or a false alarm. */
export const findingOf = (incident: Ended): Finding | undefined => FINDINGS.find((one) => one === standingOf(incident));

/** The kind that an alarm has after a finding. */
export const withoutSuspicion = (kind: IncidentKind): IncidentKind => (kind === 'sabotage' ? 'other' : kind);

/**
 * Once a finding is agreed, only their authors and auditors read what members wrote about the incident. Any of it may
 * name a suspect, and no program can tell which.
 */
export const mayReadWords = ({ person, roles }: Viewer, author: string, agreedAt: string | null): boolean =>
  agreedAt === null || person === author || roles.includes('auditor');

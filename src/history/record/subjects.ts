// Decides which events appear in the record, and which subjects an event is about.
import { isUuid } from '#kernel';

/**
 * Events left out of the record: heartbeats, sign-ins and the service's own bookkeeping. They are still listed at
 * `/events`.
 */
const ROUTINE = new Set([
  'AttemptNoted',
  'AvailabilityConfirmed',
  'AvailabilityWatched',
  'ContributionEntered',
  'HearingsListed',
  'HoldingsListed',
  'LoadTakenIn',
  'NeighbourNewsRead',
  'NeighbourWitnessed',
  'NoticeFailed',
  'NoticeServed',
  'NoticesSent',
  'OverdueNoted',
  'RowsStaged',
  'SignedIn',
  'SignedOut',
  'SignInRenewed',
  'TakingCorrected',
  'TakingReserved',
  'TakingSettled',
  'TicketsStaged',
  'TokenMinted',
  'UndertakingSettled',
  'UndertakingsListed',
  'YieldEntered',
  'YieldsRevised',
]);

export const isRoutine = (type: string): boolean => ROUTINE.has(type);

/**
 * Protocols and materials have codes instead of ids. The prefix is needed because a protocol and a material may share a
 * code.
 */
export const aboutProtocol = (code: string): string => `protocol:${code}`;
export const aboutMaterial = (code: string): string => `material:${code}`;

export const parseSubjectCode = (thing: string, kind: 'protocol' | 'material'): string | undefined =>
  thing.startsWith(`${kind}:`) ? thing.slice(kind.length + 1) : undefined;

/** Matches a subject: an id, `protocol:CODE` or `material:CODE`. */
export const SUBJECT_PATTERN = /^([0-9a-f-]{36}|(protocol|material):[\w.-]{1,100})$/;

/** Properties that can list as many people as the roll. The event is not indexed under each of them. */
const UNINDEXED_LISTS = new Set(['ballots', 'candidates']);

/** Keeps an event with a huge list, such as an imported register, within a view's limit of facts per event. */
const MOST_SUBJECTS = 2_000;

/** The ids, protocols and materials that an event's data mentions. */
export function subjectsMentionedIn(data: unknown): ReadonlySet<string> {
  const things = new Set<string>();
  const look = (name: string, value: unknown): void => {
    if (things.size === MOST_SUBJECTS || UNINDEXED_LISTS.has(name)) return;
    if (isUuid(value)) things.add(value);
    else if (typeof value === 'string' && name === 'protocol') things.add(aboutProtocol(value));
    else if (typeof value === 'string' && name === 'material') things.add(aboutMaterial(value));
    else if (Array.isArray(value)) for (const one of value) look(name, one);
    else if (typeof value === 'object' && value !== null)
      for (const [key, one] of Object.entries(value)) look(key, one);
  };
  look('', data);
  return things;
}

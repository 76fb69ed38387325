// Says which stewards have agreed to admit an applicant, and who is awaited.
import { readAdmission } from '#community';
import { formatNames } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';

/** @param agreeing a steward who is about to agree */
export function describeAwaited(visit: Visit, applicant: string, agreeing?: string): string {
  const { agreed, awaited: waitsFor } = visit.words.joining.members;
  const { supportedBy, awaited, missing, asKeeper } = readAdmission(visit.people, applicant);
  const others = awaited.filter((one) => one !== agreeing);
  const count = missing - (awaited.length - others.length);
  const isBegun = asKeeper !== undefined;
  return [
    isBegun && agreed({ names: formatNames(visit, supportedBy), count: supportedBy.length, asKeeper }),
    (isBegun || agreeing) && count > 0 && waitsFor({ names: formatNames(visit, others), count }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** What the applicant is told. She reads no member's name yet. */
export function describeOwnAdmission({ people, viewer, words }: Visit): string {
  const { supportedBy, needed } = readAdmission(people, viewer.person ?? '');
  return words.joining.members.agreedSoFar({ count: supportedBy.length, needed });
}

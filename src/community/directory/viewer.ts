// Builds the viewer: a person's current membership, roles and parties, which decide what they may see.
import { maySee, type Act, type Instant, type LoadNow, type Viewer } from '#kernel';
import { CHARTER_STREAM, charter } from '../charter/charter.ts';
import {
  holdsRole,
  isBarred,
  isMember,
  membership,
  memberStream,
  outsideAuditTermOf,
  isMemberOrSuspended,
  type Membership,
} from './membership.ts';
import { appointmentOf, isExternal, isKnownParty, party, partyStream, type KnownParty } from './party.ts';
import { isLinked, partiesEverRepresented, person, personStream } from './person.ts';
import { communityRejections } from './rejections.ts';

/** A viewer who is identified, as opposed to the public. */
export type Somebody = Viewer & { readonly person: string };

export const PUBLIC: Viewer = { linked: false, member: false, roles: [], parties: [] };

/** Checks that the viewer may read members-only data. @throws Rejection MembersOnly */
export function assertMembersOnly(viewer: Viewer): void {
  if (!maySee(viewer, ['community'])) throw communityRejections.MembersOnly();
}

export function assertSteward(viewer: Viewer): asserts viewer is Somebody {
  if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
}

export type { LoadNow };

/**
 * Loads the charter and the actor's membership. Every movement of material must load the charter, so that its append
 * fails if the protocols change in the meantime.
 */
export const loadCharterAndMembership = (load: LoadNow, { actor }: Act) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
});

/** The parties that a person currently represents. */
export const loadRepresentedParties = (id: string, load: LoadNow, now: Instant): readonly KnownParty[] =>
  partiesEverRepresented(load(person, personStream(id))).flatMap((one) => {
    const of = load(party, partyStream(one));
    return isKnownParty(of) && appointmentOf(of, id, now) ? of : [];
  });

/** Somebody whom a vote is to give a role, or take one from. */
export interface Candidate extends Membership {
  /** Whether they are no member, but represent an outside party. */
  readonly isOutsideRepresentative?: boolean;
}

/**
 * @param now Leave it out after the vote, so that a past appointment counts too. Otherwise a steward could undo the vote
 * by removing the representative.
 */
export function loadCandidate(id: string, load: LoadNow, now?: Instant): Candidate {
  const standing = load(membership, memberStream(id));
  if (isMemberOrSuspended(standing)) return standing;
  const parties =
    now === undefined
      ? partiesEverRepresented(load(person, personStream(id))).map((one) => load(party, partyStream(one)))
      : loadRepresentedParties(id, load, now);
  return { ...standing, isOutsideRepresentative: parties.some(isExternal) };
}

export function loadViewer(id: string | undefined, load: LoadNow, now: Instant): Viewer {
  if (id === undefined) return PUBLIC;
  const known = load(person, personStream(id));
  const standing = load(membership, memberStream(id));
  const parties: string[] = [];
  let until: Instant | undefined;
  for (const one of partiesEverRepresented(known)) {
    const of = load(party, partyStream(one));
    const appointment = appointmentOf(of, id, now);
    if (!appointment || (isBarred(standing) && !isExternal(of))) continue;
    parties.push(one);
    if (until === undefined || appointment.until < until) until = appointment.until;
  }
  const auditEnd = outsideAuditTermOf(standing);
  const auditsFromOutside = auditEnd !== undefined && now < auditEnd;
  if (auditsFromOutside && (until === undefined || auditEnd < until)) until = auditEnd;
  if (holdsRole(standing, 'keeper')) {
    const self = load(charter, CHARTER_STREAM);
    if (self.status !== 'absent') parties.push(self.community);
  }
  return {
    person: id,
    linked: isLinked(known),
    member: isMember(standing),
    roles: isMember(standing) || auditsFromOutside ? standing.roles : [],
    parties,
    ...(until === undefined ? {} : { until }),
  };
}

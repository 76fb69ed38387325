// How far the founding has come.
import { SELF } from '#community';
import type { Sentence } from '#messages';
import { linkTo } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';

/** Undefined once the charter is in force. */
export function describeFounding(visit: Visit): Sentence | undefined {
  const { community, seat, invitation } = visit.people;
  const self = community.get(SELF);
  if (self?.status !== 'forming') return undefined;
  // The founders are the first one, those who have accepted their invitations, and those who still can.
  const invited = invitation.find({ where: { purpose: 'founder' } }).rows.length;
  return visit.words.today.forming({
    link: linkTo(visit.to('/founding')),
    accepted: self.founders.length,
    founders: 1 + seat.count() + invited,
  });
}

// Tells a member who may not publish which people to ask instead.
import { mayWrite, listWriters } from '#chronicle/media';
import type { Visit } from '#web/visit.ts';

const MAX_NAMED = 5;

export function WhoMayPublishNote({ visit }: { readonly visit: Visit }) {
  if (!visit.viewer.member || visit.isPast || mayWrite(visit)) return null;
  const writers = listWriters(visit.people).slice(0, MAX_NAMED);
  const names = writers.map((person) => visit.name(person));
  return <p class="soft">{visit.words.media.whoWrites({ names: visit.say.list(names, 'disjunction') })}</p>;
}

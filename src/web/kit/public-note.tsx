// Tells people, before they type, that their text will be public.
import { areOutflowsPublic, decisionsArePublic, publicityOf } from '#community';
import type { PublicWhen } from '#validation';
import type { Visit } from '../visit.ts';

/**
 * The note for one field or for a whole form. There is none if the charter keeps such text to members, or if the page
 * is that of a private proposal.
 */
export function publicNoteFor(
  { community, words, viewer, params, query }: Visit,
  when: PublicWhen | undefined,
  scope: 'field' | 'form',
) {
  const notes = words.form.public[scope];
  const proposal = params['proposal'] ?? query['idea'] ?? '';
  const areDecisionsPublic = decisionsArePublic(community?.rules ?? {}) && !viewer.isKeptToMembers?.(proposal);
  const byKind = {
    always: notes.anybody,
    decision: areDecisionsPublic ? notes.anybody : undefined,
    enacted: areDecisionsPublic ? notes.anybody : notes.inForce,
    picture: publicityOf(community).pictures ? notes.anybody : undefined,
    outflow: areOutflowsPublic(publicityOf(community)) ? notes.anybody : undefined,
    link: notes.link,
    party: publicityOf(community).names ? notes.anybody : undefined,
  };
  return when && byKind[when];
}

interface Props {
  readonly visit: Visit;
  readonly when: PublicWhen | undefined;
  /** Use `field` beside an input that is not a `Field`. */
  readonly scope?: 'field' | 'form';
}

/** Says once that all of a form's text is public. A single `Field` says it through its `publicWhen`. */
export function PublicNote({ visit, when, scope = 'form' }: Props) {
  const note = publicNoteFor(visit, when, scope);
  return note === undefined ? null : <p class="hint">{note}</p>;
}

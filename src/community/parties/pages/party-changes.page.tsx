// The parts of a party's page that change it: its name, its affiliates, and its standing.
import { isActiveParty, registrablePartyKinds, type PartyShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { possibleAffiliates } from './parties.ts';

interface Props {
  readonly visit: Visit;
  readonly party: PartyShown;
}

const actsAsSteward = ({ viewer, isPast }: Visit): boolean => viewer.roles.includes('steward') && !isPast;

/** Shows a proposed new name for the party, with buttons for a steward to confirm or discard it. */
export function ProposedNameSection({ visit, party: { party, name, proposedName } }: Props) {
  if (!proposedName) return null;
  const { proposed: words } = visit.words.parties;
  const isAsked = actsAsSteward(visit) && proposedName.by !== visit.viewer.person;
  return (
    <Section class={isAsked ? 'yours' : undefined} title={words.title({ oldName: name, newName: proposedName.name })}>
      <p>{words.why({ steward: visit.name(proposedName.by) })}</p>
      {actsAsSteward(visit) && (
        <PostForm action={`/parties/${party}/name`}>
          <div class="acts">
            {isAsked && (
              <button class="btn" name="name" value={proposedName.name}>
                {words.confirm}
              </button>
            )}
            <button class="btn line" name="name" value={name}>
              {words.keep}
            </button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}

export function AffiliatesSection({ visit, party }: Props) {
  const { parties: words } = visit.words;
  const isSteward = actsAsSteward(visit);
  const mayDeclare =
    isSteward && party.kind !== 'facility' && isActiveParty(party) && possibleAffiliates(visit, party).length > 0;
  if (party.affiliates.length === 0 && !mayDeclare) return null;
  return (
    <Section title={words.affiliates}>
      <p>{party.affiliates.length === 0 ? words.noAffiliates : words.together}</p>
      <ul class="news">
        {party.affiliates.map((affiliate) => (
          <li>
            <a href={visit.to(`/parties/${affiliate}`)}>{visit.name(affiliate)}</a>
            {isSteward && (
              <ActionButton
                action={`/parties/${party.party}/affiliates/${affiliate}/end`}
                variant="link"
                aria-label={words.removeOf({ name: visit.name(affiliate) })}
              >
                {words.remove}
              </ActionButton>
            )}
          </li>
        ))}
      </ul>
      {mayDeclare && (
        <p>
          <a href={`/parties/${party.party}/affiliates`}>{words.declare.title}</a>
        </p>
      )}
    </Section>
  );
}

export function PartyChangeLinks({ visit, party, mayRetire }: Props & { readonly mayRetire: boolean }) {
  const { viewer, isPast } = visit;
  const { party: id, kind, standing } = party;
  if (!viewer.member || isPast || standing === 'retired') return null;
  const { parties: words } = visit.words;
  const mayCorrect = registrablePartyKinds(viewer.roles).includes(kind);
  const isOutsider = kind !== 'facility';
  const links = [
    [mayCorrect, `/parties/${id}/name`, words.rename.title],
    [isOutsider && standing === 'registered', `/proposals/new?kind=ally-party&party=${id}`, words.ally],
    [isOutsider && isActiveParty(party), `/proposals/new?kind=expel-party&party=${id}`, words.expel],
    [mayRetire, `/parties/${id}/retirement`, words.mistake],
  ] as const;
  return (
    <Section title={words.changes}>
      <ul class="news">
        {links
          .filter(([isOffered]) => isOffered)
          .map(([, href, label]) => (
            <li>
              <a href={href}>{label}</a>
            </li>
          ))}
      </ul>
      {!mayCorrect && <p class="soft">{words.askToCorrect}</p>}
    </Section>
  );
}

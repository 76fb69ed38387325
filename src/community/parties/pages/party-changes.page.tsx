// The parts of a party's page that change it: its name, its affiliates, and its standing.
import { isActiveParty, registrablePartyKinds, type PartyShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { possibleAffiliates, mayInviteRepresentative } from './parties.ts';
import { partySummaryPath } from '#defence/siphoning/pages/summary-names.ts';

interface Props {
  readonly visit: Visit;
  readonly party: PartyShown;
}

/** Shows a proposed new name for the party, with buttons for a steward to confirm or discard it. */
export function ProposedNameSection({ visit, party: { party, name, proposedName } }: Props) {
  if (!proposedName) return null;
  const { proposed: words } = visit.words.parties;
  const isAsked = visit.actsAs('steward') && proposedName.by !== visit.viewer.person;
  return (
    <Section class={isAsked ? 'yours' : undefined} title={words.title({ oldName: name, newName: proposedName.name })}>
      <p>{words.why({ steward: visit.name(proposedName.by) })}</p>
      {visit.actsAs('steward') && (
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
  if (party.affiliates.length === 0) return null;
  return (
    <Section title={words.affiliates}>
      <p class="soft">{words.together}</p>
      <List>
        {party.affiliates.map((affiliate) => (
          <ListItem title={visit.name(affiliate)} href={visit.to(`/parties/${affiliate}`)}>
            {visit.actsAs('steward') && (
              <ActionButton
                action={`/parties/${party.party}/affiliates/${affiliate}/end`}
                variant="link"
                aria-label={words.removeOf({ name: visit.name(affiliate) })}
              >
                {words.remove}
              </ActionButton>
            )}
          </ListItem>
        ))}
      </List>
    </Section>
  );
}

export function PartyActions({ visit, party, mayRetire }: Props & { readonly mayRetire: boolean }) {
  const { party: id, kind, standing } = party;
  const { parties: words } = visit.words;
  const isOutsider = kind !== 'facility' && isActiveParty(party);
  const mayDeclare = visit.actsAs('steward') && isOutsider && possibleAffiliates(visit, party).length > 0;
  return (
    <>
      {mayInviteRepresentative(visit, party) && (
        <ButtonLink href={`/parties/${id}/invitations`}>{words.another}</ButtonLink>
      )}
      <More visit={visit}>
        {registrablePartyKinds(visit.viewer.roles).includes(kind) && (
          <a href={`/parties/${id}/name`}>{words.rename.title}</a>
        )}
        {isOutsider && <a href={partySummaryPath(id)}>{visit.words.siphoning.fromParty}</a>}
        {mayDeclare && <a href={`/parties/${id}/affiliates`}>{words.declare.title}</a>}
        {isOutsider && standing === 'registered' && (
          <a href={`/proposals/new?kind=ally-party&party=${id}`}>{words.ally}</a>
        )}
        {isOutsider && <a href={`/proposals/new?kind=expel-party&party=${id}`}>{words.expel}</a>}
        {mayRetire && <a href={`/parties/${id}/retirement`}>{words.mistake}</a>}
      </More>
    </>
  );
}

// The parts of a party's page that change it: its name, its doubles, its affiliates, and its standing.
import { isActiveParty, listDoubles, registrablePartyKinds, type PartyShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { possibleAffiliates, mayInviteRepresentative } from './parties.ts';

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

/** Shows a steward's word that the party is a double, with buttons to confirm or discard it. */
export function ProposedJoinSection({ visit, party: { party, name, proposedJoin } }: Props) {
  if (!proposedJoin) return null;
  const { joining: words, join } = visit.words.parties;
  const { into, by } = proposedJoin;
  const isAsked = visit.actsAs('steward') && by !== visit.viewer.person;
  return (
    <Section class={isAsked ? 'yours' : undefined} title={words.title({ name, other: visit.name(into) })}>
      <p>
        {words.why({ steward: visit.capitalisedName(by) })} <a href={visit.to(`/parties/${into}`)}>{words.other}</a>
      </p>
      <p>{join.consequence}</p>
      {visit.actsAs('steward') && (
        <div class="acts">
          {isAsked && (
            <ActionButton action={`/parties/${party}/joining/confirmation`} values={{ into }}>
              {words.confirm}
            </ActionButton>
          )}
          <ActionButton action={`/parties/${party}/joining/end`} variant="secondary">
            {words.keep}
          </ActionButton>
        </div>
      )}
    </Section>
  );
}

export function DoublesSection({ visit, party }: Props) {
  const doubles = listDoubles(visit.people, party.party);
  if (doubles.length === 0) return null;
  return (
    <Section title={visit.words.parties.joining.doubles}>
      <List>
        {doubles.map(({ key, name }) => (
          <ListItem title={name} href={visit.to(`/parties/${key}`)} />
        ))}
      </List>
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

interface ActionsProps extends Props {
  readonly mayRetire: boolean;
  readonly mayJoin: boolean;
  /** The page of what the party asked for and received. */
  readonly summaryPath: string;
}

export function PartyActions({ visit, party, mayRetire, mayJoin, summaryPath }: ActionsProps) {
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
        {isOutsider && <a href={summaryPath}>{visit.words.siphoning.fromParty}</a>}
        {mayDeclare && <a href={`/parties/${id}/affiliates`}>{words.declare.title}</a>}
        {isOutsider && standing === 'registered' && (
          <a href={`/proposals/new?kind=ally-party&party=${id}`}>{words.ally}</a>
        )}
        {isOutsider && <a href={`/proposals/new?kind=expel-party&party=${id}`}>{words.expel}</a>}
        {mayJoin && <a href={`/parties/${id}/joining`}>{words.join.title}</a>}
        {mayRetire && <a href={`/parties/${id}/retirement`}>{words.mistake}</a>}
      </More>
    </>
  );
}

// The stewards' page for inviting people: one at a time, by poster, or by importing a register.
import { listOpenInvitations, type InvitationShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

const MAX_LISTED = 500;
/** The invitations after these are folded away. */
const INVITATIONS_SHOWN = 8;

interface Props {
  readonly visit: Visit;
  readonly invitations: readonly InvitationShown[];
}

/** The invitations that can still be accepted, newest first. Empty unless the reader is a steward. */
export function listValidInvitations({ people, viewer, now }: Visit): InvitationShown[] {
  if (!viewer.roles.includes('steward')) return [];
  const { rows } = listOpenInvitations(people, viewer, { limit: MAX_LISTED, order: 'newest' });
  return rows.filter(({ purpose, expiresAt }) => purpose !== 'founder' && expiresAt > now);
}

/** Only the steward who made an invitation can open it, because its page shows the code. */
export function InvitationList({ visit, invitations }: Props) {
  const { invitations: words } = visit.words.joining;
  return (
    <List>
      {invitations.map(({ invitation, issuedBy, expiresAt, several, party }) => (
        <ListItem
          title={party === null ? words[several ? 'poster' : 'oneLink'] : words.forParty({ party: visit.name(party) })}
          href={issuedBy === visit.viewer.person && !visit.isPast ? `/invitations/${invitation}` : undefined}
          detail={words.made({ name: visit.name(issuedBy), day: visit.say.end.day(expiresAt) })}
        />
      ))}
    </List>
  );
}

function OpenInvitationsSection({ visit, invitations }: Props) {
  const { joining, register } = visit.words;
  const rest = invitations.slice(INVITATIONS_SHOWN);
  return (
    <Section title={joining.invitations.open}>
      <InvitationList visit={visit} invitations={invitations.slice(0, INVITATIONS_SHOWN)} />
      {rest.length > 0 && (
        <details>
          <summary>{register.moreNames({ count: visit.say.number(rest.length) })}</summary>
          <InvitationList visit={visit} invitations={rest} />
        </details>
      )}
    </Section>
  );
}

function InviteManySection({ visit }: Pick<Props, 'visit'>) {
  const { register } = visit.words;
  const { invitations: words } = visit.words.joining;
  const onPaper = visit.people.member.count({ status: 'member', onPaper: true });
  return (
    <Section title={words.many}>
      <List>
        <ListItem
          title={
            <ActionButton action="/invitations" values={{ 'several:boolean': 'true' }} variant="link">
              {words.makePoster}
            </ActionButton>
          }
          detail={words.posterHow}
        />
        <ListItem title={register.fromPeople} href="/register" detail={register.fromPeopleHow} />
        {onPaper > 0 && (
          <ListItem
            title={register.toLetters}
            href="/register/letters"
            detail={register.letters.waiting({ formatted: visit.say.number(onPaper), count: onPaper }).join(' ')}
          />
        )}
      </List>
    </Section>
  );
}

export function InvitationsPage({ visit }: Pick<Props, 'visit'>) {
  const { invitations: words, members } = visit.words.joining;
  const invitations = listValidInvitations(visit);
  const applicants = visit.people.member.count({ status: 'applied' });
  const mayInvite = visit.actsAs('steward');
  const [some, areOpen] = words.headline({ count: invitations.length });
  return (
    <>
      <Headline
        detail={words.how}
        actions={
          mayInvite && (
            <>
              <ActionButton action="/invitations">{members.inviteOne}</ActionButton>
              <ButtonLink variant="secondary" href="/register/persons">
                {visit.words.register.byName.title}
              </ButtonLink>
            </>
          )
        }
      >
        <b>{some}</b> {areOpen}
      </Headline>
      <ErrorSummary visit={visit} />
      {mayInvite && applicants > 0 && (
        <p class="yours">
          <a href="/members">{words.applied({ count: applicants })}</a>
        </p>
      )}
      {invitations.length > 0 && <OpenInvitationsSection visit={visit} invitations={invitations} />}
      {mayInvite && <InviteManySection visit={visit} />}
    </>
  );
}

// The pages that show a steward an invitation they have issued: a link for one person, or a poster to hang up.
import type { InvitationShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { LinkAsText, pathOfLink, ShareableLink, LocalOnlyWarning } from './link.tsx';
import { HereWithMe } from '../phones/sharing.page.tsx';

function RevokeInvitationForm({ visit, invitation }: { readonly visit: Visit; readonly invitation: string }) {
  return (
    <ActionButton action={`/invitations/${invitation}/revocation`} variant="link">
      {visit.words.joining.invitation.revoke}
    </ActionButton>
  );
}

interface Invitation {
  readonly visit: Visit;
  readonly shown: InvitationShown;
  readonly url: string;
}

interface SingleUseInvitation extends Invitation {
  readonly title: readonly [string, string];
  readonly subject: string;
  readonly oneUse: string;
  readonly back: readonly [to: string, text: string];
}

function SingleUseInvitation({
  visit,
  shown: { invitation },
  url,
  title: [invite, one],
  subject,
  oneUse,
  back: [to, text],
}: SingleUseInvitation) {
  const { link } = visit.words.joining;
  return (
    <div class="slim">
      <p class="when">
        <a href={to}>{text}</a>
      </p>
      <Headline>
        {invite} <b>{one}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      <HereWithMe visit={visit} to={pathOfLink(url)} />
      <section class="yours">
        <ShareableLink visit={visit} url={url} how={link.how} label={link.label} subject={subject} />
      </section>
      <p class="soft">{oneUse}</p>
      <RevokeInvitationForm visit={visit} invitation={invitation} />
    </div>
  );
}

export function MemberInvitationPage(one: Invitation) {
  const {
    visit,
    shown: { expiresAt },
  } = one;
  const { invitation: words, invitations } = visit.words.joining;
  return (
    <SingleUseInvitation
      {...one}
      title={words.one}
      subject={words.subject({
        inviter: visit.capitalisedName(visit.viewer.person ?? ''),
        name: visit.community?.name ?? '',
      })}
      oneUse={words.oneUse({ day: visit.say.end.day(expiresAt) })}
      back={['/invitations', invitations.back]}
    />
  );
}

/** An invitation to represent a party. */
export function RepresentativeInvitationPage(one: Invitation) {
  const {
    visit,
    shown: { expiresAt, party },
  } = one;
  const { link: words } = visit.words.parties;
  const name = visit.name(party ?? '');
  return (
    <SingleUseInvitation
      {...one}
      title={words.title({ party: name })}
      subject={words.subject({ party: name, name: visit.community?.name ?? '' })}
      oneUse={words.oneUse({ day: visit.say.end.day(expiresAt) })}
      back={[`/parties/${party}`, words.back({ party: name })]}
    />
  );
}

/** When this page is printed, only the poster itself appears. */
export function InvitationPosterPage({ visit, shown: { invitation, expiresAt }, url }: Invitation) {
  const { invitation: words, link, invitations } = visit.words.joining;
  const { name = '', charterText = '' } = visit.community ?? {};
  const [join, community] = words.join({ name });
  return (
    <div class="slim poster">
      <p class="when no-print">
        <a href="/invitations">{invitations.back}</a>
      </p>
      <h1>
        {join} <b>{community}</b>
      </h1>
      <UserText class="big">{visit.words.people.said({ text: charterText })}</UserText>
      <LocalOnlyWarning visit={visit} url={url} />
      <QrCode text={url} label={link.label} />
      <p class="big">{words.scan}</p>
      <div class="no-print">
        <ErrorSummary visit={visit} />
        <h2>{words.hangUp}</h2>
        <p>{words.print}</p>
        <p class="soft">{words.anybody({ day: visit.say.end.day(expiresAt) })}</p>
        <HereWithMe visit={visit} to={pathOfLink(url)} />
        <div class="hand">
          <LinkAsText visit={visit} url={url} />
        </div>
        <RevokeInvitationForm visit={visit} invitation={invitation} />
      </div>
    </div>
  );
}

// The page for accepting an invitation. It shows the inviter, the community, the charter's text and a short form.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { issuerSignInPath } from './account.ts';
import type { PublicFigures, Offer } from './joining.ts';
import { ProgressSteps, type Step } from './steps.tsx';
import { NewPinFields } from '#web/kit/pin.tsx';
import { nameOnPhone } from '../phones/names.page.tsx';
import { ShareThisPhone } from '../phones/sharing.page.tsx';

/** Introduces the community to a newcomer with two figures: its voters and its decisions. */
function CommunityFigures({ visit, deeds }: { readonly visit: Visit; readonly deeds: PublicFigures }) {
  const { join } = visit.words.joining;
  const rows = [
    ['community', join.people({ count: visit.say.number(deeds.people) })],
    ['governance', join.decisions({ formatted: visit.say.number(deeds.decisions), count: deeds.decisions })],
  ] as const;
  return (
    <ol class="strata">
      {rows.map(([kind, [number, rest]]) => (
        <li>
          <svg aria-hidden="true">
            <rect width="100%" height="100%" class={`k-${kind}`} />
            <rect width="100%" height="100%" fill={`url(#c-${kind})`} />
          </svg>
          <b>{number}</b> {rest}
        </li>
      ))}
    </ol>
  );
}

/** Shown for an invitation that has been used, replaced or revoked, or has expired. */
export function ClosedInvitationPage({ visit }: { readonly visit: Visit }) {
  const { join } = visit.words.joining;
  return (
    <div class="slim">
      <Headline detail={join.askAnew}>
        <b>{join.closed}</b>
      </Headline>
      <p class="soft">
        {join.isIn}{' '}
        <a href={visit.viewer.person === undefined ? '/sign-in' : '/my-page'}>
          {visit.viewer.person === undefined ? visit.words.frame.signIn : visit.words.frame.me}
        </a>
      </p>
    </div>
  );
}

/** Shown to somebody who is already signed in, and so cannot join again. */
export function AlreadyJoinedPage({ visit, name }: { readonly visit: Visit; readonly name: string }) {
  const { join } = visit.words.joining;
  return (
    <div class="slim">
      <Headline detail={join.forAnother}>
        {join.youAre} <b>{name}.</b>
      </Headline>
      <ShareThisPhone visit={visit} />
      <p>
        <ButtonLink variant="secondary" href={visit.community?.status === 'forming' ? '/founding' : '/'}>
          {join.back}
        </ButtonLink>
      </p>
    </div>
  );
}

interface InvitedProps {
  readonly visit: Visit;
  readonly offer: Offer;
  readonly deeds: PublicFigures | undefined;
  /** The steps that follow after joining, such as admission and the first vote. */
  readonly steps: readonly Step[];
  /** The reader's name, if they are already signed in and will accept under that name. */
  readonly as: string | undefined;
  /** The name of the external identity provider, if the reader must sign in there first. */
  readonly account: string | undefined;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
}

interface FormProps extends Pick<InvitedProps, 'visit' | 'as' | 'isPosted'> {
  readonly offer: Offer;
  readonly class: string;
}

function AcceptInvitationForm({ visit, offer: { invitation, purpose }, as, isPosted, class: look }: FormProps) {
  const { signIn } = visit.words;
  const { join } = visit.words.joining;
  return (
    <PostForm action={`/join/${invitation}`} class={look} data-code="">
      {as === undefined ? (
        <Field visit={visit} name="name" label={join.name} autocomplete="name" required />
      ) : (
        <>
          <p>
            <b>{join.as({ name: as })}</b>
          </p>
          <input type="hidden" name="name" value={as} />
        </>
      )}
      {as === undefined && (
        <Field
          visit={visit}
          name="address"
          label={join.address}
          hint={isPosted ? join.why : join.whyLater}
          type="email"
          autocomplete="email"
        />
      )}
      {as === undefined && visit.phone && <NewPinFields visit={visit} />}
      <Field visit={visit} name="code" label={signIn.code} hint={signIn.codeHint} autocomplete="off" required />
      <button class="btn wide">{purpose === 'founder' ? join.agree : join.join}</button>
    </PostForm>
  );
}

/**
 * Asks the reader to sign in with an external account first. The redirect to the identity provider loses the code in
 * the URL, so a script saves the code beforehand. Without JavaScript, the reader must open the link again.
 */
export function SignInWithAccountFirst({
  visit,
  to,
  why,
  issuer,
  class: look,
}: {
  readonly visit: Visit;
  readonly to: string;
  readonly why: string;
  readonly issuer: string;
  readonly class: string;
}) {
  const { account } = visit.words.signIn;
  return (
    <div class={look}>
      <p>{why}</p>
      <ButtonLink wide href={issuerSignInPath(to)} data-leaves="">
        {account.with({ issuer })}
      </ButtonLink>
    </div>
  );
}

export function JoinPage({ visit, offer, deeds, steps, as, account, isPosted }: InvitedProps) {
  const { join } = visit.words.joining;
  const { invitation, party, expiresAt } = offer;
  const { name = '', charterText = '' } = visit.community ?? {};
  const look = `yours${deeds ? ' above' : ''}`;
  // A phone that the inviter has handed over shows their name anyway.
  const issuedBy = visit.people.invitation.get(invitation)?.issuedBy;
  const inviter = visit.phone?.users.find(({ person }) => person === issuedBy);
  const labels = { name: join.name, address: join.address, code: visit.words.signIn.code };
  return (
    <div class="slim">
      <h1 data-unnamed="" hidden={inviter !== undefined}>
        <Phrase of={join.invited({ community: name })} />
      </h1>
      {/* Anybody else needs the code to learn who invited them. A script sends the code and fills in the name. */}
      <h1 data-named="" hidden={inviter === undefined}>
        <span data-inviter="">{inviter && nameOnPhone(visit, inviter)}</span>{' '}
        <Phrase of={join.invitedBy({ community: name })} />
      </h1>
      {party !== undefined && <p class="big">{join.actFor({ party })}</p>}
      <UserText class="big">{visit.words.people.said({ text: charterText })}</UserText>
      <p>
        <a href="/charter">{join.rules}</a>
      </p>
      <ErrorSummary visit={visit} labels={labels} />
      {account === undefined ? (
        <AcceptInvitationForm visit={visit} offer={offer} as={as} isPosted={isPosted} class={look} />
      ) : (
        <SignInWithAccountFirst
          visit={visit}
          to={`/join/${invitation}`}
          why={visit.words.signIn.account.beforeJoining}
          issuer={account}
          class={look}
        />
      )}
      {as !== undefined && <ShareThisPhone visit={visit} />}
      {deeds && <CommunityFigures visit={visit} deeds={deeds} />}
      {steps.length > 0 && (
        <>
          <h2>{join.next}</h2>
          <ProgressSteps steps={steps} done={0} />
        </>
      )}
      <p class="soft">{join.notYours({ day: visit.say.end.day(expiresAt) })}</p>
    </div>
  );
}

// Pages for signing in with an external (OpenID) account: the sign-in page, the page for an account that the community
// does not know, and the page shown after signing out.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { issuerSignInPath } from './account.ts';
import { SignInByEmailForm, OtherWaysToSignIn, DeviceNotice } from './sign-in.page.tsx';
import type { WhySignedOut } from './why-signed-out.ts';

interface AccountProps {
  readonly visit: Visit;
  /** The display name of the external identity provider. */
  readonly issuer: string;
}

/** @param isPosted whether the service is set up to send email */
export function AccountSignInPage({
  visit,
  issuer,
  to,
  isPosted,
  signedOut,
}: AccountProps & { readonly to: string; readonly isPosted: boolean; readonly signedOut: WhySignedOut | undefined }) {
  const { signIn } = visit.words;
  const { account } = signIn;
  return (
    <div class="slim">
      <Headline detail={visit.community ? account.how({ issuer }) : account.beforeFounding}>
        <b>{signIn.title}</b>
      </Headline>
      <DeviceNotice visit={visit} signedOut={signedOut} />
      <ErrorSummary visit={visit} labels={{ address: signIn.address }} />
      <p>
        <ButtonLink wide href={issuerSignInPath(to)}>
          {account.with({ issuer })}
        </ButtonLink>
      </p>
      {visit.community && isPosted && (
        <details open={visit.refused?.typed.has('address')}>
          <summary>{account.orByMail}</summary>
          <p>{signIn.how}</p>
          <SignInByEmailForm visit={visit} />
        </details>
      )}
      {visit.community && <OtherWaysToSignIn visit={visit} ways={account.ways} />}
    </div>
  );
}

/** Shown to somebody who has an account with the issuer but is unknown to the community. */
export function UnknownAccountPage({ visit, issuer }: AccountProps) {
  const { community } = visit;
  const { account } = visit.words.signIn;
  const { members } = visit.words.joining;
  const [not, here] = account.notHere({ community: community?.name ?? '' });
  return (
    <div class="slim">
      <Headline detail={members.howToJoin}>
        {not} <b>{here}</b>
      </Headline>
      <p>{account.withInvitation({ issuer })}</p>
      <h2>{account.isIn}</h2>
      <p>{account.askSteward}</p>
      <p>
        <ButtonLink variant="secondary" href={`${issuerSignInPath('/')}&another`}>
          {account.another}
        </ButtonLink>
      </p>
    </div>
  );
}

/** @param url the issuer's sign-out page, if it publishes one */
export function SignedOutPage({ visit, issuer, url }: AccountProps & { readonly url: string | undefined }) {
  const { account } = visit.words.signIn;
  return (
    <div class="slim">
      <Headline detail={account.stillThere({ issuer })}>
        <b>{account.out}</b>
      </Headline>
      {url !== undefined && (
        <p>
          <ButtonLink variant="secondary" href={url}>
            {account.outThere({ issuer })}
          </ButtonLink>
        </p>
      )}
      <p>
        <a href="/sign-in">{account.inAgain}</a>
      </p>
    </div>
  );
}

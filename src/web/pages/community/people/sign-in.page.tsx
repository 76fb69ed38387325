import type { ComponentChildren } from 'preact';
import type { SignInLink } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm, Field } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { AnotherFoundingLink } from '../founding/founding.page.tsx';
import { returnToQuery, safeRedirectPath } from './account.ts';
import { describeRecoveryWait } from './recovery-wait.ts';
import type { WhySignedOut } from './why-signed-out.ts';
import { NewPinFields } from '#web/kit/pin.tsx';
import { ShareThisPhone } from '../phones/sharing.page.tsx';

interface HowProps {
  readonly visit: Visit;
  /** True once a link has been requested. The page says the same whether or not the address is known. */
  readonly isAsked: boolean;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
  readonly signedOut: WhySignedOut | undefined;
  readonly hasSteward: boolean;
}

/** Says that this browser is signed in already, or why it is not. */
export function DeviceNotice({ visit, signedOut }: Pick<HowProps, 'visit' | 'signedOut'>) {
  const { signIn, standing, joining, refused } = visit.words;
  const { person, linked } = visit.viewer;
  if (person !== undefined && linked)
    return (
      <p class="meanwhile">
        {joining.join.youAre} <b>{visit.name(person)}.</b> <a href="/">{refused.toToday}</a>
      </p>
    );
  if (!signedOut) return null;
  const claimed = signedOut.why === 'waiting' ? signedOut.claimed : undefined;
  return (
    <p class="meanwhile">
      <b>{signIn.why[signedOut.why]}</b>{' '}
      {claimed?.effectiveAt &&
        `${standing.relinking.back.recognised({ when: visit.formatDayAndTime(claimed.effectiveAt) }).join(' ')} `}
      {claimed && <a href={`/return/${claimed.person}`}>{signIn.seeWait}</a>}
    </p>
  );
}

/** The form that requests a sign-in link by email. */
export function SignInByEmailForm({ visit }: { readonly visit: Visit }) {
  const { signIn } = visit.words;
  return (
    <PostForm action="/sign-in/letters">
      <input type="hidden" name="to" value={visit.refused?.typed.get('to') ?? safeRedirectPath(visit.query['to'])} />
      <Field visit={visit} name="address" label={signIn.address} type="email" autocomplete="email" required />
      <div class="acts">
        <button class="btn">{signIn.sendLink}</button>
      </div>
    </PostForm>
  );
}

interface WaysProps {
  readonly visit: Visit;
  readonly ways: readonly ComponentChildren[];
}

function WaysToSignIn({ visit, ways }: WaysProps) {
  const { claim } = visit.words.register;
  return (
    <ul class="ways">
      <li>
        {claim.haveLetter} <a href="/letter">{claim.enterCode}</a>
      </li>
      {ways.map((way) => (
        <li>{way}</li>
      ))}
    </ul>
  );
}

export const OtherWaysToSignIn = (props: WaysProps) => (
  <>
    <h2>{props.visit.words.signIn.otherwise}</h2>
    <WaysToSignIn {...props} />
  </>
);

export function SignInOptionsPage({ visit, isAsked, isPosted, signedOut, hasSteward }: HowProps) {
  const { signIn } = visit.words;
  const isReturned = visit.refused !== undefined;
  const lostAll = hasSteward ? (
    signIn.lostAll({ time: describeRecoveryWait(visit) })
  ) : (
    <>
      {signIn.noSteward} <code>biolithic sign-in "{signIn.yourName}"</code>
    </>
  );
  const ways = [signIn.otherDevice, lostAll, signIn.notAMember];
  if (!isPosted)
    return (
      <div class="slim">
        <Headline>
          <b>{signIn.title}</b>
        </Headline>
        <DeviceNotice visit={visit} signedOut={signedOut} />
        <ErrorSummary visit={visit} labels={{ address: signIn.address }} />
        <WaysToSignIn visit={visit} ways={ways} />
        <p class="soft apart">{signIn.noPost}</p>
      </div>
    );
  return (
    <div class="slim">
      <Headline detail={isAsked ? signIn.look : signIn.how}>
        <b>{isAsked ? signIn.asked : signIn.title}</b>
      </Headline>
      {isAsked ? <p>{signIn.nothingCame}</p> : <DeviceNotice visit={visit} signedOut={signedOut} />}
      <ErrorSummary visit={visit} labels={{ address: signIn.address }} />
      {(!isAsked || isReturned) && <SignInByEmailForm visit={visit} />}
      <OtherWaysToSignIn visit={visit} ways={ways} />
    </div>
  );
}

interface LinkProps {
  readonly visit: Visit;
  readonly link: SignInLink | undefined;
  /** Whether people sign in through an external identity provider. */
  readonly isByAccount: boolean;
}

/**
 * The page that a sign-in link opens. The link's code is in the URL fragment, which browsers never send to a server. A
 * script copies it into the form. Without JavaScript, the reader must copy it by hand.
 */
export function SignInByLinkPage({ visit, link, isByAccount }: LinkProps) {
  const { signIn } = visit.words;
  if (!link)
    return (
      <div class="slim">
        <Headline detail={signIn.another}>
          <b>{signIn.broken}</b>
        </Headline>
        <p>
          <ButtonLink variant="secondary" href="/sign-in">
            {signIn.title}
          </ButtonLink>
        </p>
      </div>
    );
  const isForAnother = visit.canSharePhone && !visit.phone && visit.viewer.person !== link.person;
  const isOver = visit.refused !== undefined && visit.refused.rejection.status !== 400;
  return (
    <div class="slim">
      <Headline>
        {signIn.into} <b>{visit.community?.name ?? 'Biolithic'}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ code: signIn.code }} />
      {isOver && !visit.community && <AnotherFoundingLink visit={visit} isByAccount={isByAccount} />}
      {isOver && visit.community && (
        <p>
          <ButtonLink variant="secondary" href={`/sign-in${returnToQuery(visit.query['to'])}`}>
            {signIn.getAnother}
          </ButtonLink>
        </p>
      )}
      {!isOver && (
        <>
          {isForAnother && <p class="big">{signIn.replaces({ name: visit.name(visit.viewer.person ?? '') })}</p>}
          {isForAnother && <ShareThisPhone visit={visit} />}
          {!isForAnother && !visit.phone && <p class="big">{signIn.stays}</p>}
          <PostForm action={`/sign-in${returnToQuery(visit.query['to'])}`} data-code={visit.community ? '' : 'send'}>
            <input type="hidden" name="person" value={link.person} />
            <input type="hidden" name="link" value={link.link} />
            <input type="hidden" name="until" value={link.until} />
            <Field visit={visit} name="code" label={signIn.code} hint={signIn.codeHint} autocomplete="off" required />
            {visit.phone && <NewPinFields visit={visit} />}
            <div class="acts">
              <button class={isForAnother ? 'btn line wide' : 'btn wide'}>{visit.words.frame.signIn}</button>
            </div>
          </PostForm>
        </>
      )}
    </div>
  );
}

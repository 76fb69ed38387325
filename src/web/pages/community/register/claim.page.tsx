// Pages for a member with a letter: they enter its code, then get a short number to show a steward.
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { deviceNumberOf } from '../people/device-number.ts';
import { SignInWithAccountFirst } from '../people/joining.page.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { NewPinFields } from '#web/kit/pin.tsx';
import { HandBack, ShareThisPhone } from '../phones/sharing.page.tsx';

/**
 * The form for the letter's code. If `account` names an identity provider, the reader must sign in there first, and a
 * script saves the code meanwhile.
 */
export function EnterCodePage({ visit, account }: { readonly visit: Visit; readonly account: string | undefined }) {
  const { claim } = visit.words.register;
  const [vote, here] = claim.headline({ community: visit.community?.name ?? 'Biolithic' });
  return (
    <div class="slim">
      <Headline detail={claim.how}>
        {vote} <b>{here}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ code: claim.code }} />
      {account === undefined ? (
        <PostForm action="/letter" class="yours" data-code="">
          <Field
            visit={visit}
            name="code"
            label={claim.code}
            hint={claim.codeHint}
            autocomplete="off"
            autocapitalize="characters"
            spellcheck={false}
            required
          />
          {visit.phone && <NewPinFields visit={visit} />}
          <button class="btn wide">{claim.act}</button>
        </PostForm>
      ) : (
        <SignInWithAccountFirst visit={visit} to="/letter" why={claim.accountFirst} issuer={account} class="yours" />
      )}
    </div>
  );
}

function WrongPersonNote({ visit }: { readonly visit: Visit }) {
  const { claim } = visit.words.register;
  const { mine } = visit.words.joining;
  return (
    <details class="lead">
      <summary>{claim.notYours}</summary>
      <p>{claim.forAnother}</p>
      <ActionButton action="/sign-out" variant="link">
        {mine.signOut}
      </ActionButton>
    </details>
  );
}

export function AwaitingRecognitionPage({
  visit,
  identity,
  name,
}: {
  readonly visit: Visit;
  readonly identity: string;
  readonly name: string;
}) {
  const { claim } = visit.words.register;
  const [who, missing] = claim.almost({ name });
  return (
    <div class="slim" data-live={visit.refused ? undefined : 'in-place'}>
      <Headline>
        {who} <b>{missing}</b>
      </Headline>
      <section class="yours">
        <p>{claim.tell}</p>
        <p class="check">{deviceNumberOf(identity)}</p>
      </section>
      <p>{claim.why}</p>
      <HandBack visit={visit} />
      <p>
        <ButtonLink variant="secondary" href="/letter">
          {claim.look}
        </ButtonLink>
      </p>
      <WrongPersonNote visit={visit} />
    </div>
  );
}

export function AccessGrantedPage({ visit, isPosted }: { readonly visit: Visit; readonly isPosted: boolean }) {
  const { refused } = visit.words;
  const { claim } = visit.words.register;
  const [you, name] = claim.isIn({ name: visit.name(visit.viewer.person ?? '') });
  return (
    <div class="slim">
      <Headline detail={claim.canVote}>
        {you} <b>{name}</b>
      </Headline>
      <p class="acts">
        <ButtonLink href="/">{refused.toToday}</ButtonLink>
        {isPosted && (
          <ButtonLink variant="secondary" href="/my-page">
            {claim.addAddress}
          </ButtonLink>
        )}
      </p>
      <ShareThisPhone visit={visit} />
      <WrongPersonNote visit={visit} />
    </div>
  );
}

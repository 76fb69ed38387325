// Signing in with an account that somebody has elsewhere: the button, who is nobody here yet, and what signing out leaves.
import { Mend } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { leavingPath } from './account.ts';
import { LetterForm, OtherWays } from './sign-in.page.tsx';

interface AccountProps {
  readonly visit: Visit;
  /** Of the issuer, as people know it. */
  readonly issuer: string;
}

/** @param isPosted whether letters leave the service at all */
export function ByAccount({
  visit,
  issuer,
  to,
  isPosted,
}: AccountProps & { readonly to: string; readonly isPosted: boolean }) {
  const { signIn } = visit.words;
  const { account } = signIn;
  return (
    <div class="slim">
      <h1>
        <b>{signIn.title}</b>
      </h1>
      <p class="big">{visit.community ? account.how(issuer) : account.beforeFounding}</p>
      <Mend visit={visit} labels={{ address: signIn.address }} />
      <p>
        <a class="btn wide" href={leavingPath(to)}>
          {account.with(issuer)}
        </a>
      </p>
      {visit.community && isPosted && (
        <details open={visit.refused?.typed.has('address')}>
          <summary>{account.orByMail}</summary>
          <p>{signIn.how}</p>
          <LetterForm visit={visit} />
        </details>
      )}
      {visit.community && <OtherWays visit={visit} ways={account.ways} />}
    </div>
  );
}

/** The issuer knows them, the community does not. */
export function Stranger({ visit, issuer }: AccountProps) {
  const {
    words: {
      signIn: { account },
      joining: { members },
    },
    community,
  } = visit;
  const [not, here] = account.notHere(community?.name ?? '');
  return (
    <div class="slim">
      <h1>
        {not} <b>{here}</b>
      </h1>
      <p class="big">{members.howToJoin}</p>
      <p>{account.withInvitation(issuer)}</p>
      <h2>{account.isIn}</h2>
      <p>{account.askSteward}</p>
      <p>
        <a class="btn line" href={`${leavingPath('/')}&another`}>
          {account.another}
        </a>
      </p>
    </div>
  );
}

/** @param url where the issuer signs people out, if it says so */
export function SignedOut({ visit, issuer, url }: AccountProps & { readonly url: string | undefined }) {
  const { account } = visit.words.signIn;
  return (
    <div class="slim">
      <h1>
        <b>{account.out}</b>
      </h1>
      <p class="big">{account.stillThere(issuer)}</p>
      {url !== undefined && (
        <p>
          <a class="btn line" href={url}>
            {account.outThere(issuer)}
          </a>
        </p>
      )}
      <p>
        <a href="/sign-in">{account.inAgain}</a>
      </p>
    </div>
  );
}

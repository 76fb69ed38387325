// The line in the header of a shared phone: who is using it, and the button that locks it.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { nameOnPhone } from './names.page.tsx';

/** A script puts this in the page's place when the phone is locked. It stays there while there is no connection. */
const LockedScreen = ({ visit: { words, signInPath } }: { readonly visit: Visit }) => (
  <template id="locked">
    <main class="slim bare">
      <Headline detail={words.phone.needsConnection}>
        <b>{words.phone.locked}</b>
      </Headline>
      <p class="acts">
        <ButtonLink href={signInPath}>{words.phone.unlock}</ButtonLink>
        <ButtonLink variant="danger" href="/alarm">
          {words.incidents.raise}
        </ButtonLink>
      </p>
    </main>
  </template>
);

export function PhoneBar({ visit }: { readonly visit: Visit }) {
  const { phone, signInPath, community, words } = visit;
  if (!phone) return null;
  if (!phone.active)
    return (
      <div class="phone-bar no-print">
        <a href={signInPath}>{words.phone.locked}</a>
        <a href="/alarm">{words.frame.alarm}</a>
      </div>
    );
  return (
    <>
      <PostForm
        action="/phone/lock"
        class="phone-bar no-print"
        data-names={signInPath}
        data-offline={words.phone.lockOffline}
      >
        <a href={signInPath} title={words.phone.who}>
          {community ? nameOnPhone(visit, phone.active) : words.phone.who}
        </a>
        <button class="as-link" name="to" value={signInPath}>
          {words.phone.lock}
        </button>
        <LockedScreen visit={visit} />
      </PostForm>
      {!visit.path.startsWith('/yard') && (
        <a class="unsent-entries no-print" href="/yard" hidden>
          {words.phone.unsent}
        </a>
      )}
    </>
  );
}

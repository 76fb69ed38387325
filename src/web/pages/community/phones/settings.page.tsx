import type { PhoneUser } from '#http';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { NewPinFields, PinField } from '#web/kit/pin.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { nameOnPhone } from './names.page.tsx';

export function PhoneSettingsPage({ visit, user }: { readonly visit: Visit; readonly user: PhoneUser }) {
  const { settings: words, sharing } = visit.words.phone;
  const owner = visit.phone?.users.find(({ isOwner }) => isOwner);
  return (
    <div class="slim">
      <p class="when">
        <a href="/my-page">{visit.words.joining.mine.back}</a>
      </p>
      <Headline>
        <b>{words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {visit.query['changed'] !== undefined && (
        <p class="meanwhile" role="status">
          <b>{words.changed}</b>
        </p>
      )}
      <Section title={words.change}>
        <PostForm action="/my-page/phone/pin">
          <PinField user={user} label={words.current} />
          <NewPinFields visit={visit} />
          <div class="acts">
            <button class="btn">{words.change}</button>
          </div>
        </PostForm>
      </Section>
      <Section title={words.owner}>
        <p>
          {owner && <b>{words.ownedBy({ name: nameOnPhone(visit, owner) })}</b>} {words.ownerHint}
        </p>
        {(!owner || user.isOwner) && (
          <ActionButton
            action="/my-page/phone/owner"
            values={{ 'isOwner:boolean': String(!owner) }}
            class="acts"
            variant="secondary"
          >
            {owner ? words.giveUp : sharing.owner}
          </ActionButton>
        )}
      </Section>
    </div>
  );
}

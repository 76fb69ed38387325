// Lists the reader's calendar links, with a form to create another.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface Address {
  readonly address: string;
  readonly label: string | undefined;
  /**
   * The link's URL. Undefined if it no longer works, because the reader has since recovered their account on a new
   * device.
   */
  readonly url: string | undefined;
}

function CalendarLink({ visit, shown: { address, label, url } }: { readonly visit: Visit; readonly shown: Address }) {
  const { calendar: words } = visit.words.membership;
  const isHidden = url !== undefined && visit.lacksPin;
  const subscription = isHidden ? undefined : url?.replace(/^https?/, 'webcal');
  return (
    <Section title={label ?? words.unlabelled}>
      {!isHidden && <p class="address">{url ?? words.ended}</p>}
      <PostForm action={`/my-page/calendar/addresses/${address}/end`}>
        <div class="acts">
          {isHidden && <ButtonLink href="/my-page/calendar/addresses/links">{words.show}</ButtonLink>}
          {subscription !== undefined && <ButtonLink href={subscription}>{words.subscribe}</ButtonLink>}
          <button class="as-link">{words.revoke}</button>
        </div>
      </PostForm>
    </Section>
  );
}

export function CalendarPage({ visit, addresses }: { readonly visit: Visit; readonly addresses: readonly Address[] }) {
  const { calendar: words } = visit.words.membership;
  const isFirst = addresses.length === 0;
  return (
    <div class="slim">
      <p class="when">
        <a href="/my-page">{visit.words.joining.mine.back}</a>
      </p>
      <Headline detail={words.how}>
        <b>{words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ label: words.label }} />
      {addresses.map((shown) => (
        <CalendarLink visit={visit} shown={shown} />
      ))}
      {!isFirst && <h2>{words.another}</h2>}
      <PostForm action="/my-page/calendar/addresses">
        <Field
          visit={visit}
          name="label"
          label={visit.words.form.optional({ label: words.label })}
          hint={words.labelHint}
        />
        <p class="consequence">{words.secret}</p>
        <div class="acts">
          <button class={isFirst ? 'btn' : 'btn line'}>{words.create}</button>
        </div>
      </PostForm>
    </div>
  );
}

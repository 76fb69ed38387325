// The pages of one screen link or read key: create it, see its secret, take it over, revoke it.
import type { ComponentChildren } from 'preact';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Checkbox, ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { Copyable } from '../people/copyable.tsx';
import { LocalOnlyWarning } from '../people/link.tsx';
import { screenLinkPath, type ReadingKind } from '#community/access-keys/access-key.ts';
import type { ListedAccessKey } from '#community/access-keys/access-keys.queries.ts';
import { describeKey } from './elsewhere.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly kind: ReadingKind;
}

interface SecretProps {
  readonly visit: Visit;
  readonly origin: string;
  readonly secret: string;
}

interface FrameProps {
  readonly visit: Visit;
  readonly title: string;
  readonly detail: string;
  readonly back?: { readonly href: string; readonly title: string } | undefined;
  readonly children: ComponentChildren;
}

export const KeyFrame = ({ visit, title, detail, back, children }: FrameProps) => (
  <div class="slim">
    <p class="when">
      <a href={back?.href ?? '/access-keys'}>{back?.title ?? visit.words.accessKeys.title}</a>
    </p>
    <Headline detail={detail}>
      <b>{title}</b>
    </Headline>
    {children}
  </div>
);

export function NewKeyPage({ visit, kind }: Props) {
  const words = visit.words.accessKeys[kind];
  return (
    <KeyFrame visit={visit} title={words.create} detail={words.can}>
      <ErrorSummary visit={visit} labels={{ name: words.name }} />
      <PostForm action={`/access-keys/new/${kind}`}>
        <Field visit={visit} name="name" label={words.name} hint={words.nameHint} autocomplete="off" required />
        {kind === 'read' && (
          <>
            <Checkbox
              visit={visit}
              name="readsCustody:boolean"
              {...visit.words.accessKeys.read.custody}
              checked={false}
            />
            <Checkbox
              visit={visit}
              name="readsDefence:boolean"
              {...visit.words.accessKeys.read.defence}
              checked={false}
            />
          </>
        )}
        <p class="consequence">{visit.words.accessKeys.lastsWhileMember}</p>
        <div class="acts">
          <button class="btn">{words.create}</button>
        </div>
      </PostForm>
    </KeyFrame>
  );
}

function ScreenLink({ visit, origin, secret }: SecretProps) {
  const { screen } = visit.words.accessKeys;
  const url = origin + screenLinkPath(secret);
  return (
    <>
      <LocalOnlyWarning visit={visit} url={url} />
      <section>
        <p>{screen.use}</p>
        <Copyable visit={visit} text={url} label={screen.copy} />
        <QrCode text={url} label={screen.qr} />
      </section>
    </>
  );
}

function ReadKey({ visit, origin, secret }: SecretProps) {
  const { read } = visit.words.accessKeys;
  // Double quotes work in every shell, also on Windows.
  const command = `curl -H "Authorization: Bearer ${secret}" "${origin}/series?measure=takenIn&by=material&step=month"`;
  return (
    <>
      <section>
        <p>{read.use}</p>
        <Copyable visit={visit} text={secret} label={read.copy} />
      </section>
      <Section title={read.tryIt}>
        <p>{read.example}</p>
        <Copyable visit={visit} variant="secondary" text={command} label={read.copyCommand} />
        <p>
          <a href="/docs" target="_blank">
            {visit.words.joining.tokens.reference}
          </a>
        </p>
      </Section>
    </>
  );
}

export function SecretPage({ kind, name, ...shown }: Props & SecretProps & { readonly name: string }) {
  const words = shown.visit.words.accessKeys;
  return (
    <KeyFrame visit={shown.visit} title={words[kind].ready({ name })} detail={words.shownOnce}>
      {kind === 'screen' ? <ScreenLink {...shown} /> : <ReadKey {...shown} />}
    </KeyFrame>
  );
}

/** A device's key is listed at its place. */
export const listPathOf = ({ site }: ListedAccessKey): string =>
  site === null ? '/access-keys#keys' : `/devices/${site}`;

export function TakeoverPage({ visit, shown }: { readonly visit: Visit; readonly shown: ListedAccessKey }) {
  const { takeover: words, revoke } = visit.words.accessKeys;
  const path = `/access-keys/${shown.accessKey}`;
  return (
    <KeyFrame visit={visit} title={words.confirm({ name: shown.name })} detail={describeKey(visit, shown)}>
      <ErrorSummary visit={visit} />
      {shown.endsAt && (
        <>
          <p class="consequence">{words.consequence({ name: visit.name(shown.takenOverBy ?? shown.createdBy) })}</p>
          <div class="acts">
            <ActionButton action={`${path}/takeover`}>{words.submit}</ActionButton>
            <a href={`${path}/revocation`}>{revoke}</a>
          </div>
        </>
      )}
    </KeyFrame>
  );
}

export function RevocationPage({ visit, shown }: { readonly visit: Visit; readonly shown: ListedAccessKey }) {
  const words = visit.words.accessKeys;
  const back =
    shown.site === null ? undefined : { href: listPathOf(shown), title: visit.words.incidents.devices.title };
  return (
    <KeyFrame visit={visit} back={back} title={words.confirm({ name: shown.name })} detail={describeKey(visit, shown)}>
      <ErrorSummary visit={visit} />
      <p class="consequence">{words[shown.kind].revoking}</p>
      <div class="acts">
        <ActionButton action={`/access-keys/${shown.accessKey}/revocation`}>{words.revoke}</ActionButton>
        <a href={back?.href ?? '/access-keys'}>{words.keep}</a>
      </div>
    </KeyFrame>
  );
}

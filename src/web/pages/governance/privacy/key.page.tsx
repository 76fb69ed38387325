// The pages where a trustee creates a key and, after the vote closes, releases it. A script handles the key in the
// browser.
import type { ComponentChildren } from 'preact';
import type { Subject } from '#web/command-form/form.page.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { SubpageHeading } from '../paper-votes/heading.tsx';

interface Props {
  readonly visit: Visit;
  readonly of: Subject;
}

const KeyPage = ({
  visit,
  of,
  title,
  children,
}: Props & { readonly title: string; readonly children: ComponentChildren }) => (
  <div class="slim procedure">
    <SubpageHeading visit={visit} of={of} title={title} />
    {children}
  </div>
);

/** A warning that the page needs JavaScript. The script hides it once it knows that the browser can handle keys. */
const ScriptRequiredNotice = ({ visit }: Pick<Props, 'visit'>) => (
  <p data-cannot>
    <b>{visit.words.polling.trustees.needsScript}</b>
  </p>
);

export function MakeKeyPage({ visit, of, hasKey }: Props & { readonly hasKey: boolean }) {
  const { make } = visit.words.polling.trustees;
  return (
    <KeyPage visit={visit} of={of} title={make.title}>
      <p>
        {make.how} {hasKey && make.replaces}
      </p>
      <ErrorSummary visit={visit} labels={{ key: make.save }} />
      <ScriptRequiredNotice visit={visit} />
      <PostForm action={visit.path} data-make-key hidden>
        <input type="hidden" name="key" />
        <Section title={make.first}>
          <p>{make.keep}</p>
          <div class="acts">
            <a class="btn" id="key" download>
              {make.save}
            </a>
          </div>
        </Section>
        <Section title={make.second}>
          <label class="tick-box option">
            <input type="checkbox" required disabled />
            {make.saved}
          </label>
          <div class="acts">
            <button class="btn" disabled>
              {make.submit}
            </button>
          </div>
        </Section>
      </PostForm>
    </KeyPage>
  );
}

export function ReleaseKeyPage({ visit, of, publicKey }: Props & { readonly publicKey: string }) {
  const { release } = visit.words.polling.trustees;
  return (
    <KeyPage visit={visit} of={of} title={release.title}>
      <p>{release.how}</p>
      <ErrorSummary visit={visit} labels={{ privateKey: release.file }} />
      <ScriptRequiredNotice visit={visit} />
      <PostForm action={visit.path} data-release-key={publicKey} hidden>
        <input type="hidden" name="privateKey" />
        <div class="field">
          <label for="privateKey">{release.file}</label>
          <span class="hint key-name">{release.fileHint({ name: `${publicKey}.key` })}</span>
          <span class="err" role="alert" data-wrong={release.wrong} />
          {/* This input has no name, so the browser never sends the file itself. */}
          <input class="f" id="privateKey" type="file" required />
        </div>
        <p class="consequence">{release.consequence}</p>
        <div class="acts">
          <button class="btn">{release.submit}</button>
        </div>
      </PostForm>
    </KeyPage>
  );
}

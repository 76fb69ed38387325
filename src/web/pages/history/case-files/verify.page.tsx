// The form and the result page for verifying a case file in the browser.
import { MAX_FILE_BYTES } from '#history/case-files';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FileField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { CaseFileAccount, ProofLists } from './proven.tsx';
import type { Report } from './report.ts';

/**
 * The form for uploading a case file to verify. `ownKey` is this community's public key, and is undefined until the
 * community is founded.
 */
export function VerifyForm({ visit, ownKey }: { readonly visit: Visit; readonly ownKey: string | undefined }) {
  const words = visit.words.caseFiles.verify;
  const community = visit.community?.name ?? '';
  return (
    <div class="slim">
      <Headline detail={words.purpose}>
        <b>{words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ file: words.file }} />
      <PostForm class="verify" action="/verify" enctype="multipart/form-data">
        <FileField visit={visit} name="file" label={words.file} limit={MAX_FILE_BYTES} required />
        <Field
          visit={visit}
          name="key"
          label={words.key}
          hint={ownKey && words.keyHint({ community })}
          required={ownKey === undefined}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
        />
        <p class="acts">
          <button class="btn">{words.submit}</button>
        </p>
      </PostForm>
      {ownKey && (
        <Section title={words.ownKey({ community })}>
          <p>
            <code id="community-key" class="public-key">
              {ownKey}
            </code>
          </p>
          <p class="soft">{words.independent}</p>
        </Section>
      )}
    </div>
  );
}

interface VerifiedProps {
  readonly visit: Visit;
  readonly report: Report;
  /** The key that the file was verified with, if it is not this community's. */
  readonly otherKey: string | undefined;
}

export function VerifiedPage({ visit, report, otherKey }: VerifiedProps) {
  const { verify: words, headings } = visit.words.caseFiles;
  const signed = (
    <>
      {otherKey === undefined ? words.signedHere({ community: visit.community?.name ?? '' }) : words.signedElsewhere}{' '}
      {otherKey && <code class="public-key">{otherKey}</code>}
    </>
  );
  return (
    <div class="slim">
      <Headline detail={signed}>
        <b>{words.genuine}</b>
      </Headline>
      <p class="big">{report.title}</p>
      <p class="verify soft">{report.asOf}</p>
      <CaseFileAccount report={report} />
      <ProofLists visit={visit} report={report} checked={headings.checked} />
      <p class="no-print">
        <ButtonLink variant="secondary" href="/verify">
          {words.another}
        </ButtonLink>
      </p>
    </div>
  );
}

import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';

export function ReportSabotagePage({
  visit,
  facilities,
}: {
  readonly visit: Visit;
  readonly facilities: readonly Named[];
}) {
  const {
    words: {
      defence: { telling: words },
      frame,
    },
    viewer,
  } = visit;
  return (
    <>
      <a class="back" href="/defence">
        {frame.defence}
      </a>
      <h1>
        {words.headline[0]} <b>{words.headline[1]}</b>
      </h1>
      {!viewer.member ? (
        <p class="big">{words.membersOnly}</p>
      ) : facilities.length === 0 ? (
        <p class="big">{words.noFacility}</p>
      ) : (
        <>
          <ErrorSummary visit={visit} labels={{ facility: words.where, statement: words.what }} />
          <PostForm action="/sabotage" class="proposing">
            <Select
              visit={visit}
              name="facility"
              label={words.where}
              options={[['', words.choose], ...facilities.map(({ id, name }) => [id, name] as const)]}
            />
            <Field visit={visit} name="statement" label={words.what} hint={words.whatHint} rows={4} required />
            <EvidenceUploadField visit={visit} label={words.photo} />
            <div class="acts">
              <button class="btn">{words.act}</button>
            </div>
            <p class="soft">{words.next}</p>
          </PostForm>
        </>
      )}
    </>
  );
}

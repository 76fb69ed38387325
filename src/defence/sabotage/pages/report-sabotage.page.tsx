import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { SiteField } from '../../incidents/pages/site-field.tsx';
import type { AlarmSite } from '../../incidents/pages/sites.ts';
import type { Visit } from '#web/visit.ts';

export function ReportSabotagePage({ visit, sites }: { readonly visit: Visit; readonly sites: readonly AlarmSite[] }) {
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
      ) : (
        <>
          <ErrorSummary visit={visit} labels={{ place: words.where, newPlace: words.where, statement: words.what }} />
          <PostForm action="/sabotage" class="proposing">
            <SiteField visit={visit} label={words.where} sites={sites} />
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

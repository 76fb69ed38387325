import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { SiteField } from '../incidents/site-field.tsx';
import type { AlarmSite } from '../incidents/sites.ts';
import type { Visit } from '#web/visit.ts';
import type { ReportDraft } from './draft.ts';

interface Props {
  readonly visit: Visit;
  readonly sites: readonly AlarmSite[];
  readonly draft: ReportDraft;
}

function ReportForm({ visit, sites, draft }: Props) {
  const { telling: words } = visit.words.defence;
  const labels = { place: words.where, newPlace: words.where, statement: words.what, when: words.when };
  return (
    <>
      {'stolen' in visit.query && <p class="quote">{words.stolen}</p>}
      <ErrorSummary visit={visit} labels={labels} />
      <PostForm action="/sabotage" class="proposing">
        {draft ? (
          <input type="hidden" name="incident" value={draft.incident.row.key} />
        ) : (
          <SiteField visit={visit} label={words.where} sites={sites} />
        )}
        <Field
          visit={visit}
          name="statement"
          label={words.what}
          hint={words.whatHint}
          value={draft?.statement}
          rows={4}
          required
        />
        <Field
          visit={visit}
          name="when"
          label={visit.words.form.optional({ label: words.when })}
          type="datetime-local"
        />
        {draft && draft.files.length > 0 && <EvidenceList visit={visit} files={draft.files} />}
        {draft?.files.map(({ key }) => (
          <input type="hidden" name={`evidence[]:${key}`} value={key} />
        ))}
        <EvidenceUploadField visit={visit} label={words.photo} />
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
        <p class="soft">{draft ? words.joins : words.next}</p>
      </PostForm>
    </>
  );
}

function FormOrObstacle(props: Props) {
  const { visit, draft } = props;
  const { defence, incidents } = visit.words;
  if (!visit.viewer.member) return <p class="big">{defence.telling.membersOnly}</p>;
  if (draft?.incident.row.location !== null || visit.refused) return <ReportForm {...props} />;
  return (
    <>
      <p class="big">{defence.telling.needsPlace}</p>
      <ButtonLink href={`${draft.incident.href}/place`}>{incidents.location.title}</ButtonLink>
    </>
  );
}

export function ReportSabotagePage(props: Props) {
  const { defence, frame } = props.visit.words;
  const back = props.draft?.incident ?? { href: '/defence', title: frame.defence };
  return (
    <>
      <a class="back" href={back.href}>
        {back.title}
      </a>
      <h1>
        {defence.telling.headline[0]} <b>{defence.telling.headline[1]}</b>
      </h1>
      <FormOrObstacle {...props} />
    </>
  );
}

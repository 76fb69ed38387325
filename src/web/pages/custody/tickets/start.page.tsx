// The page for choosing a ticket file, and the page that lists the errors in one.
import { MAX_LISTED } from '#custody/tickets/reading/findings.ts';
import { TICKET_UPLOAD } from '#custody/tickets/rejections.ts';
import type { TicketTables } from '#custody/tickets/ticket-files.view.ts';
import type { TicketFileOptions } from '#custody/tickets/ticket-file.commands.ts';
import { TABLE_TYPES } from '#web/pages/community/sheets/columns.page.tsx';
import { FileField } from '#web/kit/file.tsx';
import { ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { listActiveParties } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import { PlaceField } from '../lots/place-field.tsx';
import { TicketColumnSummary, materialName, StepForm, type TicketPageProps, type Step } from './step.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { readsCommunity } from '#kernel';

function ChooseFileForm({
  visit,
  custody,
  options,
}: TicketPageProps & { readonly options: Partial<TicketFileOptions> }) {
  const words = visit.words.custody.tickets;
  const { intake } = visit.words.materials;
  const places = sortByName(custody.place.scan()).map(({ key, name }) => [key, name] as const);
  const facilities = listActiveParties(visit, 'facility').map(({ id, name }) => [id, name] as const);
  const parties = [[visit.community?.community ?? '', intake.us] as const, ...facilities];
  return (
    <PostForm action="/ticket-files/check" enctype="multipart/form-data" class="ticket-step">
      <PlaceField visit={visit} label={words.place} value={options.place} options={places} />
      <Select
        visit={visit}
        name="custodian"
        label={words.custodian}
        value={options.custodian}
        options={[['', words.placeHolder], ...parties]}
      />
      <Select visit={visit} name="owner" label={words.owner} value={options.owner} options={parties} />
      <FileField
        visit={visit}
        name="file"
        label={words.file}
        hint={words.fileHint}
        limit={TICKET_UPLOAD.bytes}
        accept={TABLE_TYPES}
        required
      />
      <button class="btn wide">{words.check}</button>
    </PostForm>
  );
}

export function StartPage({ files, ...seen }: TicketPageProps & { readonly files: TicketTables }) {
  const { visit, custody } = seen;
  const { say } = visit;
  const words = visit.words.custody.tickets;
  const latest = readsCommunity(visit.viewer) ? files.file.list({ order: 'newest', limit: 20 }).rows : [];
  const { line, material } = visit.refused?.rejection.details ?? {};
  return (
    <div class="slim">
      <Headline detail={visit.actsAs('keeper') ? words.intro : words.keepersOnly}>
        <b>{words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ place: words.place, newPlace: words.place }} />
      {typeof line === 'number' && <p>{words.refusedAt({ line, material: materialName(seen, String(material)) })}</p>}
      {visit.actsAs('keeper') && (
        <section>
          <ChooseFileForm {...seen} options={latest[0] ?? {}} />
        </section>
      )}
      {latest.length > 0 && (
        <Section title={words.latest}>
          <ul class="tickets">
            {latest.map(({ key, acceptedAt, recorded, keeper, place }) => (
              <li>
                <a href={visit.to(`/ticket-files/${key}/tickets`)}>{say.dayAndTime(acceptedAt)}</a>
                <b>{words.loads({ formatted: say.number(recorded), count: recorded })}</b>
                <small>
                  {custody.place.get(place)?.name}, {visit.name(keeper)}
                </small>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </div>
  );
}

export function FaultsPage(step: Step) {
  const { say } = step.visit;
  const words = step.visit.words.custody.tickets;
  const { faults, columns } = step.checked.findings;
  const maySkip = faults.every(({ isRemark }) => isRemark);
  return (
    <div class="slim">
      <h1>
        <b>{words.faulty}</b>
      </h1>
      <p class="big">{maySkip ? words.skipOrCorrect : words.faultyHow}</p>
      {columns && <p>{words.columns.orChange}</p>}
      <dl class="faults ticket-step">
        {faults.slice(0, MAX_LISTED).map(({ line, fault, text }) => (
          <div>
            <dt>{words.lines({ numbers: String(line), count: 1 })}</dt>
            <dd>
              {words.faults[fault]} {text && <q class="hint">{text}</q>}
            </dd>
          </div>
        ))}
      </dl>
      {faults.length > MAX_LISTED && <p>{words.more({ count: say.number(faults.length - MAX_LISTED) })}</p>}
      {maySkip && (
        <StepForm step={step} to="check">
          <p class="acts">
            <button class="btn line" name="remarks" value="skip">
              {words.skipRemarks({ count: faults.length })}
            </button>
          </p>
        </StepForm>
      )}
      <ChooseFileForm {...step} />
      {columns && (
        <StepForm step={step} to="check">
          <TicketColumnSummary {...step} />
        </StepForm>
      )}
    </div>
  );
}

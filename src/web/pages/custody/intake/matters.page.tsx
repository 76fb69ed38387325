// Open matters: material that moved although its entry was refused.
import { findLotUnchecked, type CustodyTables } from '#custody';
import type { MatterRow, YardTables } from '#custody/intake/yard.view.ts';
import { describeExactAmount } from '#web/kit/amount.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, materialInSentence } from '../lots/naming.ts';
import { MAX_LISTED, mayManageYard } from './yard.queries.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import { listBreaches } from '#custody/breaches/breaches.queries.ts';
import { BreachList } from '../breaches/lists.tsx';
import type { PageSources } from '../breaches/sources.ts';
import { explainMatter } from './refused.ts';

interface MatterPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
}

function MatterSummary({ visit, tables, matter }: MatterPageProps & { readonly matter: MatterRow }) {
  const { did, somebody } = visit.words.custody.intake;
  const unknown = matter.typedParty === null ? somebody : visit.words.people.said({ text: matter.typedParty });
  const what = describeExactAmount(visit, matter, materialInSentence(visit, tables, matter.material));
  return (
    <>
      <b>{what}</b> {did[matter.kind]({ party: matter.party === null ? unknown : visit.name(matter.party) })}
    </>
  );
}

export function MattersPage({
  yard,
  sources,
  ...seen
}: MatterPageProps & { readonly yard: YardTables; readonly sources: PageSources }) {
  const { visit } = seen;
  const { matters: words, back } = visit.words.custody.intake;
  const open = yard.matter.list({ where: { state: 'open' }, limit: MAX_LISTED }).rows;
  const resolved = yard.matter.list({ where: { state: 'resolved' }, order: 'newest' }).rows;
  const reports = listBreaches(sources, { state: 'waiting', limit: MAX_LISTED }).rows;
  const renderMatterRow = (matter: MatterRow) => (
    <li>
      <MaterialSwatch code={matter.material} />
      <a href={visit.to(`/open-matters/${matter.key}`)}>
        <MatterSummary {...seen} matter={matter} />, {visit.formatDayAndTime(matter.occurredAt)}
      </a>
    </li>
  );
  return (
    <div class="yard">
      <MaterialPatterns codes={[...open, ...resolved].map(({ material }) => material)} />
      <a class="back" href="/yard">
        {back}
      </a>
      <Headline detail={open.length > 0 ? words.waiting({ count: open.length }) : reports.length === 0 && words.none}>
        <b>{words.title}</b>
      </Headline>
      {open.length > 0 && <ul class="yard-rows">{open.map(renderMatterRow)}</ul>}
      {reports.length > 0 && (
        <Section title={visit.words.custody.breaches.answer.waits}>
          <BreachList sources={sources} rows={reports} />
        </Section>
      )}
      {resolved.length > 0 && (
        <>
          <h2>{words.resolved}</h2>
          <ul class="yard-rows">{resolved.map(renderMatterRow)}</ul>
        </>
      )}
    </div>
  );
}

export function MatterPage(props: MatterPageProps & { readonly matter: MatterRow }) {
  const { visit, tables, matter } = props;
  const words = visit.words.custody.intake.matters;
  const lot = matter.lot === null ? undefined : findLotUnchecked(tables, matter.lot);
  return (
    <div class="yard">
      <a class="back" href={visit.to('/open-matters')}>
        {words.title}
      </a>
      <p class="when">
        {visit.name(matter.openedBy)}, {visit.formatDayAndTime(matter.occurredAt)}
      </p>
      <h1>
        <MatterSummary {...props} />
      </h1>
      <ErrorSummary visit={visit} labels={{ resolution: words.resolution }} />
      <h2>{words.why}</h2>
      <p>{explainMatter(visit, matter.refusal)}</p>
      {lot && (
        <p>
          <a href={visit.to(`/lots/${lot.key}`)}>{formatLotName(visit, lot.key)}</a>
        </p>
      )}
      {matter.resolvedBy !== null && (
        <>
          <h2>{words.resolvedBy({ name: visit.name(matter.resolvedBy) })}</h2>
          <UserText>{matter.resolution}</UserText>
        </>
      )}
      {matter.state === 'open' && mayManageYard(visit) && (
        <PostForm action={`/open-matters/${matter.key}/resolution`}>
          <Field
            visit={visit}
            name="resolution"
            label={words.resolution}
            hint={words.resolutionHint}
            rows={3}
            required
          />
          <div class="acts">
            <button class="btn">{words.resolve}</button>
          </div>
        </PostForm>
      )}
    </div>
  );
}

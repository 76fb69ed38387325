// Previews a ticket import: totals to compare with the weighbridge's own, the first loads, and the skipped lines.
import { formatRanges } from '#web/pages/community/sheets/line-ranges.ts';
import { groupByReason, listUnnumberedLines, MAX_LISTED } from '#custody/tickets/reading/findings.ts';
import { candidateHeapsFor, NEW_HEAP, NO_HEAP } from '#custody/tickets/heaps.ts';
import { splitAnswer } from '#custody/tickets/matching.ts';
import type { TicketIntake } from '#custody/tickets/ticket-file.events.ts';
import type { LotRow } from '#custody';
import { add, dimensionOf } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { formatLotName } from '../lots/naming.ts';
import {
  TicketColumnSummary,
  formatLoadAmount,
  MaterialChoice,
  materialName,
  SkippedLines,
  StepForm,
  TicketItem,
  type Step,
} from './step.tsx';
import { sourceFieldName } from './upload.form.ts';
import { ProtectedOutgoing } from './outgoing.tsx';
import { InPublishedReport } from '#web/kit/published.tsx';

const LOADS_SHOWN = 10;
const HEAPS_SHOWN = 20;

function TotalsByMaterial(step: Step) {
  const {
    visit,
    checked: { intakes },
  } = step;
  const { tickets: words } = visit.words.custody;
  return (
    <ul class="tickets">
      {[...Map.groupBy(intakes, ({ material }) => material)].map(([material, loads]) => {
        const byDimension = Map.groupBy(
          loads.map(({ quantity }) => quantity),
          ({ unit }) => dimensionOf(unit),
        );
        const totals = [...byDimension.values()].map((quantities) => formatLoadAmount(visit, quantities.reduce(add)));
        const count = words.loads({ formatted: visit.say.number(loads.length), count: loads.length });
        return (
          <li>
            {materialName(step, material)}
            <b>{visit.say.list(totals)}</b>
            <small>{count}</small>
          </li>
        );
      })}
    </ul>
  );
}

function NameMatchFields(step: Step) {
  const {
    visit,
    checked: {
      matching: { matches },
    },
  } = step;
  const { tickets: words } = visit.words.custody;
  const { material = [], source = [] } = Object.groupBy(matches, ({ kind }) => kind);
  return (
    <details open={visit.refused !== undefined}>
      <summary>{words.matches}</summary>
      <p>{words.remembered}</p>
      {material.slice(0, MAX_LISTED).map((match) => (
        <MaterialChoice {...step} {...match} />
      ))}
      {source.slice(0, MAX_LISTED).map(({ written, means }) => {
        const label = written === '' ? words.noSource : words.sourceAs({ name: written });
        return <Field visit={visit} name={sourceFieldName(written)} label={label} value={means} />;
      })}
      <div class="acts">
        <button class="btn line">{words.checkAgain}</button>
      </div>
    </details>
  );
}

function WrongSumsWarning({ visit, checked }: Step) {
  const { tickets: words } = visit.words.custody;
  const { wrongSums } = checked.findings;
  if (wrongSums.length === 0) return null;
  return (
    <div class="wrong">
      <h2>{words.wrongSums}</h2>
      {wrongSums.map(({ line, stated, added, isOfColumns }) => (
        <p>
          {words[isOfColumns ? 'wrongColumns' : 'wrongSum']({
            line,
            stated: formatLoadAmount(visit, stated),
            added: formatLoadAmount(visit, added),
          })}
        </p>
      ))}
      <p>{wrongSums.some(({ isOfColumns }) => isOfColumns) ? words.wrongColumnsHow : words.wrongSumsHow}</p>
    </div>
  );
}

/** Preselects the largest heap at the place, or else a new heap. `load` is the earliest of its material. */
function HeapChoice({ step, load }: { readonly step: Step; readonly load: TicketIntake }) {
  const {
    visit,
    custody,
    options,
    emptied,
    checked: { to },
  } = step;
  const { tickets: words } = visit.words.custody;
  const { whichHeap, newHeap } = load.quantity.unit === 'H87' ? words.things : words;
  const heaps = candidateHeapsFor(custody, load, to, emptied).slice(0, HEAPS_SHOWN);
  const describeContent = (row: LotRow) =>
    row.amount === '0' ? visit.words.custody.intake.nowEmpty : visit.formatWeighed(row);
  const named = heaps.map((row) => [row.key, `${formatLotName(visit, row.key)}, ${describeContent(row)}`]);
  const chosen = new Map(options.heap?.map(splitAnswer)).get(load.material);
  return (
    <label class="field">
      {whichHeap({ material: materialName(step, load.material) })}
      <select class="f" name="heap[]">
        {[...named, [NEW_HEAP, newHeap], [NO_HEAP, words.noHeap]].map(([heap, name]) => (
          <option value={`${load.material}=${heap}`} selected={heap === chosen}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}

const earlierOf = (a: TicketIntake, b: TicketIntake): TicketIntake => (b.occurredAt < a.occurredAt ? b : a);

export function PreviewPage(step: Step) {
  const {
    visit,
    custody,
    checked: { intakes, findings, matching, to },
  } = step;
  const { say } = visit;
  const words = visit.words.custody.tickets;
  const loads = words.loads({ formatted: say.number(intakes.length), count: intakes.length });
  const unnumbered = listUnnumberedLines(findings, intakes);
  const sources = matching.matches.map(({ written }) => [sourceFieldName(written), written || words.noSource]);
  return (
    <StepForm step={step} to="check">
      <h1>
        <b>{loads}</b> {words.ready({ count: intakes.length })}
      </h1>
      <ErrorSummary visit={visit} labels={Object.fromEntries(sources)} />
      <WrongSumsWarning {...step} />
      <ProtectedOutgoing {...step} />
      {unnumbered.length > 0 && (
        <p>
          {words.unnumbered({ lines: words.lines({ numbers: formatRanges(unnumbered), count: unnumbered.length }) })}
        </p>
      )}
      <div class="two">
        <div>
          <Section title={words.totals}>
            <TotalsByMaterial {...step} />
            <NameMatchFields {...step} />
          </Section>
          <SkippedLines visit={visit} skipped={groupByReason(findings.skipped)} />
        </div>
        <div>
          <div class="yours">
            <p>
              {words.destination({
                place: custody.place.get(to.place)?.name ?? '',
                holder: visit.name(to.custodian),
                owner: visit.name(to.owner),
              })}
            </p>
            {[...Map.groupBy(intakes, ({ material }) => material).values()].map((alike) => (
              <HeapChoice step={step} load={alike.reduce(earlierOf)} />
            ))}
            <p>{words.heapsHow}</p>
            <InPublishedReport visit={visit} at={intakes.map(({ occurredAt }) => occurredAt)} />
            <button class="btn wide" formaction="/ticket-files/record">
              {words.record({ loads })}
            </button>
          </div>
          <Section title={words.loadsTitle}>
            <ul class="tickets">
              {intakes.slice(0, LOADS_SHOWN).map((load) => (
                <TicketItem seen={step} load={load} />
              ))}
            </ul>
            {intakes.length > LOADS_SHOWN && (
              <p class="soft">{words.more({ count: say.number(intakes.length - LOADS_SHOWN) })}</p>
            )}
          </Section>
          <p>
            <a href="/ticket-files">{words.otherFile}</a>
          </p>
        </div>
      </div>
      <TicketColumnSummary {...step} />
    </StepForm>
  );
}

export function NothingNewPage(step: Step) {
  const { visit, checked } = step;
  const { tickets: words } = visit.words.custody;
  return (
    <div class="slim">
      <h1>
        <b>{words.nothingNew}</b>
      </h1>
      <p class="big">{words.nothingRecorded}</p>
      <ProtectedOutgoing {...step} />
      <SkippedLines visit={visit} skipped={groupByReason(checked.findings.skipped)} />
      <StepForm step={step} to="check">
        <TicketColumnSummary {...step} />
      </StepForm>
      <p>
        <ButtonLink variant="secondary" href="/ticket-files">
          {words.otherFile}
        </ButtonLink>
      </p>
    </div>
  );
}

// Components shared by the steps of a ticket file import.
import type { ComponentChildren } from 'preact';
import { formatRanges } from '#web/pages/community/sheets/line-ranges.ts';
import type { CustodyTables } from '#custody';
import { LEFT_OUT } from '#custody/tickets/matching.ts';
import type { TicketIntake } from '#custody/tickets/ticket-file.events.ts';
import type { SkippedGroup } from '#custody/tickets/reading/findings.ts';
import type { CheckedUpload, Upload } from '#custody/tickets/ticket-uploads.service.ts';
import type { Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { CarriedColumns, ColumnMappingSummary } from '#web/pages/community/sheets/columns.page.tsx';
import { sortByName } from '#web/kit/order.ts';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { EmptiedHeap } from '#custody/heaps';
import type { Visit } from '#web/visit.ts';
import { newMaterialFieldPrefix, NEW_MATERIAL } from './upload.form.ts';
import { type KeepingRules } from '../enforcement/warnings.ts';

export interface TicketPageProps {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export interface Step extends TicketPageProps {
  readonly options: Upload['options'];
  readonly checked: CheckedUpload;
  readonly kept: string;
  /** Warns a keeper who adds a material that existing protocols will not cover it. */
  readonly protectedHint: string | undefined;
  readonly keepingRules: KeepingRules;
  readonly emptied: readonly EmptiedHeap[];
}

export const materialName = ({ custody }: TicketPageProps, code: string): string =>
  custody.material.get(code)?.name ?? code;

/** Rounds kilograms to the gram, because converting from pounds leaves many decimals. */
export const formatLoadAmount = (visit: Visit, { amount, unit }: Quantity): string =>
  formatExactQuantity(visit, { amount: unit === 'KGM' ? String(Number(Number(amount).toFixed(3))) : amount, unit });

/** Hidden fields with the file and the answers so far. */
export function CarriedFields({ options, kept }: Pick<Step, 'options' | 'kept'>) {
  // `inCount` is not carried forward, because only the final recording step asks about stock counts.
  const { material = [], source = [], heap = [], except = [], column, lines, inCount: _, ...single } = options;
  return (
    <>
      {Object.entries({ ...single, kept }).map(
        ([name, value]) => value && <input type="hidden" name={name} value={value} />,
      )}
      {Object.entries({ material, source, heap, except }).flatMap(([name, answers]) =>
        answers.map((answer) => <input type="hidden" name={`${name}[]`} value={answer} />),
      )}
      <CarriedColumns column={column} lines={lines} />
    </>
  );
}

/** Shows how the file's columns were read. Place it inside a `StepForm`. */
export function TicketColumnSummary({ visit, checked }: Step) {
  const { columns } = checked.findings;
  const words = visit.words.custody.tickets.columns;
  return columns ? (
    <ColumnMappingSummary visit={visit} words={words} report={columns} action="/ticket-files/check" />
  ) : null;
}

export function StepForm({
  step,
  to,
  children,
}: {
  readonly step: Step;
  readonly to: string;
  readonly children: ComponentChildren;
}) {
  return (
    <PostForm action={`/ticket-files/${to}`} enctype="multipart/form-data" class="ticket-step">
      <CarriedFields {...step} />
      {children}
    </PostForm>
  );
}

export function MaterialChoice({
  visit,
  custody,
  written,
  means,
}: TicketPageProps & { readonly written: string; readonly means?: string }) {
  const { tickets: words } = visit.words.custody;
  const catalogue = sortByName(custody.material.scan());
  const wasRefused = visit.refused?.typed.has(`${newMaterialFieldPrefix(written)}.name`);
  return (
    <label class="field">
      {written === '' ? words.noMaterial : words.whichMaterial({ name: written })}
      <select class="f" name="material[]" required>
        {means === undefined && <option value="">{visit.words.materials.intake.choose}</option>}
        {means === undefined && (
          <option value={`${written}=${NEW_MATERIAL}`} selected={wasRefused}>
            {words.addMaterial}
          </option>
        )}
        {[...catalogue, { key: LEFT_OUT, name: words.leaveOut }].map(({ key, name }) => (
          <option value={`${written}=${key}`} selected={key === means}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}

export function SkippedLines({ visit, skipped }: { readonly visit: Visit; readonly skipped: readonly SkippedGroup[] }) {
  const { tickets: words } = visit.words.custody;
  if (skipped.length === 0) return null;
  return (
    <Section title={words.skipped}>
      <ul class="tickets">
        {skipped.map(({ reason, lines }) => (
          <li>
            {words.reasons[reason]}
            <small>{words.lines({ numbers: formatRanges(lines), count: lines.length })}</small>
          </li>
        ))}
      </ul>
    </Section>
  );
}

type Load = Pick<TicketIntake, 'material' | 'quantity' | 'occurredAt' | 'provenance'> & {
  readonly ticket?: string | null;
  readonly method: string;
};

export function TicketItem({
  seen,
  load,
  href,
}: {
  readonly seen: TicketPageProps;
  readonly load: Load;
  readonly href?: string;
}) {
  const { say } = seen.visit;
  const words = seen.visit.words.custody.tickets;
  const name = materialName(seen, load.material);
  const facts = [
    say.day(load.occurredAt),
    load.provenance,
    load.ticket && words.ticket({ number: load.ticket }),
    load.method === 'estimated' && words.estimated,
  ];
  return (
    <li>
      {href === undefined ? <span>{name}</span> : <a href={href}>{name}</a>}
      <b>{formatLoadAmount(seen.visit, load.quantity)}</b>
      <small>{facts.filter(Boolean).join(', ')}</small>
    </li>
  );
}

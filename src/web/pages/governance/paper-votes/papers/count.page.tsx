// The form for one officer's count of a batch. It starts empty and never shows the other officer's figures.
import type { TypedValues } from '#web/command-form/fields.tsx';
import { FileField } from '#web/kit/file.tsx';
import { Checkbox, Field, FieldGroup, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import type { ChooseOne } from '#governance/proposal-state/measure.ts';
import { SubpageHeading } from '../heading.tsx';
import { hasOtherOfficersScan, type BatchOnPage } from './batches.ts';
import { describePaperChoice, markableOptionsOf, choicesWithoutOption } from './choices.ts';
import { choiceFieldName, optionFieldName, pileFieldName } from './count.form.ts';
import type { AtStation } from './station.ts';
import { electionOf } from '#governance/protocol-status/protocol-status.queries.ts';

/** The name of the button that asks for more piles. */
export const MORE_PILES = 'more-piles';

interface Filled {
  readonly visit: Visit;
  readonly typed: TypedValues;
}

interface Props extends Filled {
  readonly at: AtStation;
  readonly batch: BatchOnPage;
  readonly isCorrection: boolean;
  readonly piles: number;
}

const PaperCountField = ({
  typed,
  ...field
}: Filled & { readonly name: string; readonly label: string; readonly hint?: string }) => (
  <Field {...field} value={typed.get(field.name)} inputMode="numeric" autocomplete="off" />
);

function PileFields({
  visit,
  typed,
  election,
  pile,
}: Filled & { readonly election: ChooseOne; readonly pile: number }) {
  const { count } = visit.words.polling;
  const options = markableOptionsOf(election);
  const places = [['', '–'] as const, ...options.map((_, i) => [String(i + 1), String(i + 1)] as const)];
  return (
    <section>
      <FieldGroup
        visit={visit}
        name={`pile.${pile}`}
        label={count.pile({ number: pile + 1 })}
        hint={count.pileHint[election.method]}
      >
        {options.map((option) => {
          const field = {
            visit,
            name: optionFieldName(pile, option),
            label: describePaperChoice(visit, election, option),
          };
          return election.method === 'approval' ? (
            <Checkbox {...field} checked={typed.has(field.name)} />
          ) : (
            <Select {...field} value={typed.get(field.name)} options={places} />
          );
        })}
      </FieldGroup>
      <PaperCountField visit={visit} typed={typed} name={pileFieldName(pile)} label={count.inPile} />
    </section>
  );
}

/** The file field must come last, because the server does not read fields that follow a file. */
function ScanField({ visit, typed, at, batch }: Props) {
  const { count } = visit.words.polling;
  if (hasOtherOfficersScan(visit, batch)) return <p class="soft rest">{count.scanSettled}</p>;
  const kept = typed.get('scan');
  const isNeeded = (kept ?? batch.scan) === undefined;
  // The scan of a secret vote is only hashed, so it can have any size.
  const isSecret = at.row.privacy === 'secret';
  const use = isSecret ? count.scanSecret : `${count.scanOpen} ${visit.words.form.file.original}`;
  const field = { visit, name: 'scan', label: count.scan, hint: isNeeded ? use : count.scanKept, required: isNeeded };
  return (
    <>
      {kept !== undefined && <input type="hidden" name="scan" value={kept} />}
      {isSecret ? <Field {...field} type="file" /> : <FileField {...field} limit={visit.evidenceLimit} />}
    </>
  );
}

export function BatchCountPage(props: Props) {
  const { visit, typed, at, batch, isCorrection } = props;
  const { count } = visit.words.polling;
  const election = electionOf(at.row);
  const plain = choicesWithoutOption(election).map(
    (choice) => [choiceFieldName(choice), describePaperChoice(visit, election, choice)] as const,
  );
  const piles = Array.from({ length: election ? props.piles : 0 }, (_, pile) => pile);
  const labels = Object.fromEntries([
    ...plain,
    ...piles.flatMap((pile) =>
      [`pile.${pile}`, pileFieldName(pile)].map((name) => [name, count.pile({ number: pile + 1 })] as const),
    ),
    ...(['invalid', 'drawn', 'reason', 'scan'] as const).map((name) => [name, count[name]] as const),
  ]);
  return (
    <div class="slim procedure">
      <SubpageHeading
        visit={visit}
        of={at}
        title={(isCorrection ? count.correctionTitle : count.title)({ batch: batch.code })}
      />
      <p>
        {isCorrection ? count.correctionHow : count.how({ batch: batch.code })} {election && count.sort}
      </p>
      <PostForm action={visit.path} enctype="multipart/form-data">
        <ErrorSummary visit={visit} labels={labels} />
        <div class="figures">
          {election && piles.map((pile) => <PileFields visit={visit} typed={typed} election={election} pile={pile} />)}
          {election && (
            <button class="btn line" name={MORE_PILES} value="yes" formnovalidate>
              {count.morePiles}
            </button>
          )}
          {plain.map(([name, label]) => (
            <PaperCountField visit={visit} typed={typed} name={name} label={label} />
          ))}
          <PaperCountField visit={visit} typed={typed} name="invalid" label={count.invalid} hint={count.invalidHint} />
          <PaperCountField
            visit={visit}
            typed={typed}
            name="drawn"
            label={count.drawn}
            hint={count.drawnHint({ marked: visit.say.number(at.station.marked) })}
          />
        </div>
        {isCorrection && (
          <Field
            visit={visit}
            name="reason"
            label={count.reason}
            publicWhen="decision"
            value={typed.get('reason')}
            rows={2}
            required
          />
        )}
        <ScanField {...props} />
        <p class="consequence">{count.consequence}</p>
        <div class="acts">
          <button class="btn">{count.submit}</button>
          <a href={at.href}>{visit.words.form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}

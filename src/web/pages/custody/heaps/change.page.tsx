// One form for each way of changing a lot.
import type { ComponentChildren } from 'preact';
import { findMergeableLots } from '#custody/heaps';
import { OPERATIONS } from '#custody/heaps/operations.ts';
import type { CustodyTables, LotRow } from '#custody';
import { AmountField, describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { onBehalfOf } from '../lots/actions.ts';
import { PlaceField } from '../lots/place-field.tsx';
import { formatLotName, materialInSentence } from '../lots/naming.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { quoteTitles, type KeepingRules } from '../enforcement/warnings.ts';
import { changePath, GROUPS, MAX_CHOICES, type ChangeForm } from './change.form.ts';
import { possibleDestinations, possibleChanges, type LotSituation } from './possible-changes.ts';
import { isOutsider } from '#web/kit/members.ts';

interface ChangePageProps extends LotSituation {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly lot: LotRow;
  readonly change: ChangeForm;
  readonly keeping: KeepingRules;
  readonly refusal: RefusalExplained | undefined;
}

function LotChangeForm({
  seen: { visit, lot, change, isOnLoan },
  children,
}: {
  readonly seen: ChangePageProps;
  readonly children: ComponentChildren;
}) {
  const { act, note } = visit.words.custody.heaps.forms[change];
  const party = isOnLoan && (change === 'lost' || change === 'taken') ? lot.owner : lot.custodian;
  return (
    <PostForm action={changePath(lot.key, change)} onBehalfOf={onBehalfOf(visit, party)}>
      {children}
      <div class="acts">
        <button class="btn">{act}</button>
      </div>
      <p class="soft">{note}</p>
    </PostForm>
  );
}

/** A merged lot is bound by every rule that bound one of its parts. */
function MergeWarnings({ visit, lot, keeping, other }: ChangePageProps & { readonly other: LotRow }) {
  const { bindsHeap, bindsPart } = visit.words.custody.heaps;
  const ofHeap = keeping(lot.material, lot.madeOf);
  const ofPart = keeping(other.material, other.madeOf);
  const newToHeap = quoteTitles(visit, ofPart, ofHeap);
  const newToPart = quoteTitles(visit, ofHeap, ofPart);
  return (
    <>
      {newToHeap && <span class="yours binds"> {bindsHeap({ rules: newToHeap })}</span>}
      {newToPart && <span class="yours binds"> {bindsPart({ rules: newToPart })}</span>}
    </>
  );
}

/** A rule's page counts neither products nor what outsiders own. */
function DisposalWarning({ visit, lot, keeping }: ChangePageProps) {
  const rules = !isOutsider(visit, lot.owner) && quoteTitles(visit, keeping(lot.material, lot.madeOf));
  if (!rules) return null;
  const shownBy = quoteTitles(visit, keeping(lot.material));
  return (
    <p class="yours binds">
      {visit.words.custody.heaps.leavesUs({ rules: shownBy ?? rules, isShown: shownBy !== undefined })}
    </p>
  );
}

function MergeForm(seen: ChangePageProps) {
  const { visit, tables, lot } = seen;
  const { heaps } = visit.words.custody;
  const choices = findMergeableLots(tables, lot, MAX_CHOICES);
  if (choices.length === 0) return <p class="big">{heaps.nothingToMerge}</p>;
  return (
    <LotChangeForm seen={seen}>
      <fieldset class="field merging" id="lots">
        <legend>{heaps.fields.lots}</legend>
        {choices.map((row) => (
          <label class="tick-box">
            <input
              type="checkbox"
              name={`lots[]:${row.key}`}
              value={row.key}
              checked={visit.refused?.typed.has(`lots[]:${row.key}`)}
            />
            <span>
              {formatExactQuantity(visit, row)}{' '}
              <span class="hint">
                {formatLotName(visit, row.key)} · {row.location}
              </span>
              <MergeWarnings {...seen} other={row} />
            </span>
          </label>
        ))}
      </fieldset>
    </LotChangeForm>
  );
}

function MoveForm(seen: ChangePageProps) {
  const { visit, tables, lot } = seen;
  const { heaps } = visit.words.custody;
  const options = possibleDestinations(visit, tables, lot).map(({ key, name }) => [key, name] as const);
  return (
    <LotChangeForm seen={seen}>
      <PlaceField visit={visit} label={heaps.fields.place} options={options} />
    </LotChangeForm>
  );
}

function AmountForm(seen: ChangePageProps) {
  const { visit, lot, change, theft } = seen;
  const { fields, operations, choose, optionalNote, earlier } = visit.words.custody.heaps;
  const { unit } = lot;
  const missing = change === 'recovered' && theft?.missing.unit === unit ? theft.missing.amount : undefined;
  // A correction that was refused for want of material links here, with the amount.
  const asked = /^\d{1,12}(\.\d{1,9})?$/.exec(visit.query['amount'] ?? '')?.[0];
  const needsReason = change === 'lost' || change === 'taken' || change === 'found';
  const mustBeEarlier = seen.isEmptied && change !== 'found' && change !== 'recovered';
  const codes = OPERATIONS.map((code) => [code, `${operations[code]} (${code})`] as const);
  return (
    <LotChangeForm seen={seen}>
      {change === 'disposed' && <DisposalWarning {...seen} />}
      <AmountField visit={visit} name="amount" label={fields.amount} unit={unit} value={missing ?? asked} required />
      {change === 'disposed' && (
        <Select visit={visit} name="operation" label={fields.operation} options={[['', choose], ...codes]} />
      )}
      {change !== 'split' && (
        <Field
          visit={visit}
          name="reason"
          label={needsReason ? fields.reason : optionalNote}
          rows={2}
          required={needsReason}
        />
      )}
      {change !== 'split' && (
        <BackdateField visit={visit} summary={earlier} label={fields.when} required={mustBeEarlier} />
      )}
    </LotChangeForm>
  );
}

export function ChangePage(seen: ChangePageProps) {
  const { visit, tables, lot, change, refusal } = seen;
  const { heaps } = visit.words.custody;
  const possible = possibleChanges(visit, lot, seen);
  const group: readonly ChangeForm[] = GROUPS.find((forms) => forms.some((one) => one === change)) ?? [];
  const related = possible.filter((one) => group.includes(one));
  const Fields = change === 'merge' ? MergeForm : change === 'move' ? MoveForm : AmountForm;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to(`/lots/${lot.key}`)}>{formatLotName(visit, lot.key)}</a>
      </p>
      <h1>
        <b>{heaps.forms[change].title}</b>
      </h1>
      <p class="quote">
        {describeExactAmount(visit, lot, materialInSentence(visit, tables, lot.material))} · {lot.location}
      </p>
      {related.length > 1 && (
        <p class="heap-forms">
          {related.map((one) => (
            <a href={changePath(lot.key, one)} aria-current={one === change ? 'page' : undefined}>
              {heaps.forms[one].name}
            </a>
          ))}
        </p>
      )}
      {refusal ? (
        <RefusalNotice visit={visit} refusal={refusal} />
      ) : (
        <ErrorSummary visit={visit} labels={{ ...heaps.fields, newPlace: heaps.places.newName }} />
      )}
      {possible.includes(change) ? <Fields {...seen} /> : <p class="big">{heaps.notPossible}</p>}
    </div>
  );
}

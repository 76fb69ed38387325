// Inputs for choosing materials, parties, roles and other proposals.
import type { ComponentChildren } from 'preact';
import { isUuid, ROLES, type Role } from '#kernel';
import { humaniseCode } from '#web/kit/clause.ts';
import { FieldGroup, Select } from '#web/kit/form.tsx';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import { PENDING_STATES } from '#governance/proposal-state/machine.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { findAddedId, AdditionFields, existingChoicesFor, type Addition, type AdditionLabels } from './additions.tsx';
import { fieldPath, type Input, type Sheet } from './sheet.ts';
import type { FieldSpec, Options } from './values.tsx';

export const ALL = '_all';

const LabelledCheckbox = ({ name, label, checked }: { name: string; label: string; checked: boolean }) => (
  <label class="tick-box option">
    <input type="checkbox" name={name} value="true" checked={checked} />
    {label}
  </label>
);

interface CheckboxListOptions {
  readonly of: readonly Named[];
  readonly adding?: Addition;
  /** An extra checkbox, shown after the others. */
  readonly last?: (at: string) => ComponentChildren;
}

export function checkboxListInput(
  sheet: Sheet,
  asked: FieldSpec,
  { of, adding, last }: CheckboxListOptions,
): Input<readonly string[]> {
  const { visit } = sheet;
  const tickedIdsAt = (at: string): string[] => {
    const boxes = sheet.keysUnder(at).filter((id) => !id.startsWith('_') && sheet.get(fieldPath(at, id)) !== '');
    const fresh = adding && findAddedId(sheet, at, adding);
    return [...new Set(fresh ? [...boxes, fresh] : boxes)];
  };
  return {
    fill: (ids, at) => ids.map((id) => [fieldPath(at, id), 'true']),
    read(at, before = []) {
      const now = tickedIdsAt(at);
      if (now.length === 0) return asked.isOptional ? undefined : sheet.addError(at, asked.label, 'ticked');
      // Existing entries keep their order, so that the text changes only where the writer changed it.
      return [...before.filter((id) => now.includes(id)), ...now.filter((id) => !before.includes(id))];
    },
    show(at) {
      const now = tickedIdsAt(at);
      // Show ticked entries even if they are no longer offered, or they would be dropped silently.
      const others = now
        .filter((id) => of.every((one) => one.id !== id))
        .map((id) => ({ id, name: isUuid(id) ? visit.name(id) : humaniseCode(id) }));
      return (
        <FieldGroup visit={visit} name={at} label={asked.label} hint={asked.hint}>
          <div class="ticks">
            {[...of, ...others].map(({ id, name }) => (
              <LabelledCheckbox name={fieldPath(at, id)} label={name} checked={now.includes(id)} />
            ))}
          </div>
          {adding && <AdditionFields sheet={sheet} at={at} what={adding} />}
          {last?.(at)}
        </FieldGroup>
      );
    },
  };
}

export function materialsInput(sheet: Sheet, asked: FieldSpec): Input<readonly string[] | 'all'> {
  const isAll = (at: string): boolean => sheet.get(fieldPath(at, ALL)) !== '';
  const renderAllMaterialsCheckbox = (at: string) => (
    <LabelledCheckbox name={fieldPath(at, ALL)} label={sheet.words.allMaterials} checked={isAll(at)} />
  );
  const hint = sheet.choices.materials.length === 0 ? sheet.words.noMaterials : asked.hint;
  const some = checkboxListInput(
    sheet,
    { ...asked, hint, isOptional: true },
    { of: sheet.choices.materials, adding: 'material', last: renderAllMaterialsCheckbox },
  );
  return {
    fill: (value, at) => (value === 'all' ? [[fieldPath(at, ALL), 'true']] : some.fill(value, at)),
    read(at, before) {
      if (isAll(at)) return 'all';
      return some.read(at, before === 'all' ? [] : before) ?? sheet.addError(at, asked.label, 'noMaterial');
    },
    show: (at) => some.show(at),
  };
}

/** An optional choice of outside parties. */
export const outsidersInput = (
  sheet: Sheet,
  asked: FieldSpec,
  adding: Addition = 'external',
): Input<readonly string[]> =>
  checkboxListInput(sheet, { ...asked, isOptional: true }, { of: existingChoicesFor(sheet, adding), adding });

/** An optional choice of outside parties and the community's own facilities. */
export const anyPartiesInput = (sheet: Sheet, asked: FieldSpec): Input<readonly string[]> =>
  checkboxListInput(
    sheet,
    { ...asked, isOptional: true },
    { of: [...listActiveParties(sheet.visit, 'facility'), ...sheet.choices.outsiders], adding: 'external' },
  );

/** An input for the parties that a rule applies to. Ticking none means all outsiders. */
export function boundPartiesInput(sheet: Sheet): Input<readonly string[] | 'all-external'> {
  const some = outsidersInput(sheet, sheet.words.bound);
  return {
    fill: (value, at) => (value === 'all-external' ? [] : some.fill(value, at)),
    read: (at, before) => some.read(at, before === 'all-external' ? [] : before) ?? 'all-external',
    show: (at) => some.show(at),
  };
}

/** Chooses one outside party. A newly typed name overrides the selection in the list. */
export function outsiderInput(sheet: Sheet, { label }: FieldSpec, labels?: AdditionLabels): Input<string> {
  const chosenPartyAt = (at: string): string => findAddedId(sheet, at, 'external') ?? sheet.get(fieldPath(at, 'id'));
  return {
    fill: (id, at) => [[fieldPath(at, 'id'), id]],
    read(at) {
      if (isUuid(chosenPartyAt(at))) return chosenPartyAt(at);
      return sheet.addError(fieldPath(at, 'id'), label, sheet.choices.outsiders.length === 0 ? 'missing' : 'isIn');
    },
    show(at, before) {
      const ids = new Set([...sheet.choices.outsiders.map(({ id }) => id), ...(before ? [before] : [])]);
      if (ids.size === 0)
        return (
          <FieldGroup visit={sheet.visit} name={fieldPath(at, 'id')} label={label}>
            <AdditionFields sheet={sheet} at={at} what="external" labels={labels} isOnlyWay />
          </FieldGroup>
        );
      const options = [['', sheet.words.choose] as const, ...[...ids].map((id) => [id, sheet.visit.name(id)] as const)];
      return (
        <>
          <Select
            visit={sheet.visit}
            name={fieldPath(at, 'id')}
            label={label}
            value={chosenPartyAt(at)}
            options={options}
          />
          <AdditionFields sheet={sheet} at={at} what="external" labels={labels} />
        </>
      );
    },
  };
}

const NEWEST = { order: 'newest', limit: 50 } as const;
const MAX_REQUIREMENTS = 10;

/** Chooses the proposals that this one depends on. Hidden if there are none to choose from. */
export function requirementsInput(sheet: Sheet): Input<readonly string[]> {
  const {
    visit: { viewer, params },
    choices: { governance },
    words,
  } = sheet;
  const asked = { ...words.voting.requires, isOptional: true };
  const listSelectableProposals = (at: string): Named[] => {
    const pending = PENDING_STATES.flatMap((state) => governance.proposal.list({ where: { state }, ...NEWEST }).rows);
    const drafts = governance.proposal.find({
      where: { proposer: viewer.person ?? '', state: 'draft' },
      ...NEWEST,
    }).rows;
    const ids = new Set([...[...pending, ...drafts].map(({ key }) => key), ...sheet.keysUnder(at)]);
    return [...ids].flatMap((id) => {
      const row = id === params['proposal'] ? undefined : findVisibleProposal(governance, viewer, id);
      return row ? [{ id, name: row.title }] : [];
    });
  };
  const boxes = checkboxListInput(sheet, asked, { of: [] });
  return {
    ...boxes,
    read(at, before) {
      const ids = boxes.read(at, before);
      return ids && ids.length > MAX_REQUIREMENTS ? sheet.addError(at, asked.label, 'max', MAX_REQUIREMENTS) : ids;
    },
    show(at) {
      const of = listSelectableProposals(at);
      return of.length > 0 && checkboxListInput(sheet, asked, { of }).show(at);
    },
  };
}

export const roleOptions = ({ words }: Sheet): Options<Role> => ROLES.map((role) => [role, ...words.roles[role]]);

export function rolesInput(sheet: Sheet, asked: FieldSpec): Input<readonly Role[]> {
  const of = roleOptions(sheet).map(([id, name]) => ({ id, name }));
  return checkboxListInput(sheet, asked, { of }) as Input<readonly Role[]>;
}

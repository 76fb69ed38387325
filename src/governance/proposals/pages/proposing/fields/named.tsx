// Inputs for choosing materials, parties, roles and other proposals.
import type { ComponentChildren } from 'preact';
import { proposalFor, type ProposalState } from '#governance';
import { isUuid, ROLES, type Role } from '#kernel';
import { materialWord } from '#web/kit/clause.ts';
import { FieldGroup, Select } from '#web/kit/form.tsx';
import { partiesNamed, type Named } from '#web/kit/members.ts';
import { added, AddOne, knownAs, type Addition } from './additions.tsx';
import { join, type Input, type Sheet } from './sheet.ts';
import type { Asked, Options } from './values.tsx';

const ALL = '_all';

const Tick = ({ name, label, checked }: { name: string; label: string; checked: boolean }) => (
  <label class="tick-box option">
    <input type="checkbox" name={name} value="true" checked={checked} />
    {label}
  </label>
);

interface Ticking {
  readonly of: readonly Named[];
  readonly adding?: Addition;
  /** An extra checkbox, shown after the others. */
  readonly last?: (at: string) => ComponentChildren;
}

function ticks(sheet: Sheet, asked: Asked, { of, adding, last }: Ticking): Input<readonly string[]> {
  const { visit } = sheet;
  const ticked = (at: string): string[] => {
    const boxes = sheet.keysUnder(at).filter((id) => !id.startsWith('_') && sheet.get(join(at, id)) !== '');
    const fresh = adding && added(sheet, at, adding);
    return [...new Set(fresh ? [...boxes, fresh] : boxes)];
  };
  return {
    fill: (ids, at) => ids.map((id) => [join(at, id), 'true']),
    read(at, before = []) {
      const now = ticked(at);
      if (now.length === 0) return asked.isOptional ? undefined : sheet.fault(at, asked.label, 'ticked');
      // Existing entries keep their order, so that the text changes only where the writer changed it.
      return [...before.filter((id) => now.includes(id)), ...now.filter((id) => !before.includes(id))];
    },
    show(at) {
      const now = ticked(at);
      // Show ticked entries even if they are no longer offered, or they would be dropped silently.
      const others = now
        .filter((id) => of.every((one) => one.id !== id))
        .map((id) => ({ id, name: isUuid(id) ? visit.name(id) : materialWord(id) }));
      return (
        <FieldGroup visit={visit} name={at} label={asked.label} hint={asked.hint}>
          <div class="ticks">
            {[...of, ...others].map(({ id, name }) => (
              <Tick name={join(at, id)} label={name} checked={now.includes(id)} />
            ))}
          </div>
          {adding && <AddOne sheet={sheet} at={at} what={adding} />}
          {last?.(at)}
        </FieldGroup>
      );
    },
  };
}

export function materials(sheet: Sheet, asked: Asked): Input<readonly string[] | 'all'> {
  const isAll = (at: string): boolean => sheet.get(join(at, ALL)) !== '';
  const last = (at: string) => <Tick name={join(at, ALL)} label={sheet.words.allMaterials} checked={isAll(at)} />;
  const hint = sheet.choices.materials.length === 0 ? sheet.words.noMaterials : asked.hint;
  const some = ticks(
    sheet,
    { ...asked, hint, isOptional: true },
    { of: sheet.choices.materials, adding: 'material', last },
  );
  return {
    fill: (value, at) => (value === 'all' ? [[join(at, ALL), 'true']] : some.fill(value, at)),
    read(at, before) {
      if (isAll(at)) return 'all';
      return some.read(at, before === 'all' ? [] : before) ?? sheet.fault(at, asked.label, 'noMaterial');
    },
    show: (at) => some.show(at),
  };
}

/** An optional choice of outside parties. */
export const outsiders = (sheet: Sheet, asked: Asked, adding: Addition = 'external'): Input<readonly string[]> =>
  ticks(sheet, { ...asked, isOptional: true }, { of: knownAs(sheet, adding), adding });

/** An optional choice of outside parties and the community's own facilities. */
export const anyParties = (sheet: Sheet, asked: Asked): Input<readonly string[]> =>
  ticks(
    sheet,
    { ...asked, isOptional: true },
    { of: [...partiesNamed(sheet.visit, 'facility'), ...sheet.choices.outsiders], adding: 'external' },
  );

/** The parties that a rule applies to. Ticking none means all outsiders. */
export function bound(sheet: Sheet): Input<readonly string[] | 'all-external'> {
  const some = outsiders(sheet, sheet.words.bound);
  return {
    fill: (value, at) => (value === 'all-external' ? [] : some.fill(value, at)),
    read: (at, before) => some.read(at, before === 'all-external' ? [] : before) ?? 'all-external',
    show: (at) => some.show(at),
  };
}

/** Chooses one outside party. A newly typed name overrides the selection in the list. */
export function outsider(sheet: Sheet, { label }: Asked): Input<string> {
  const chosen = (at: string): string => added(sheet, at, 'external') ?? sheet.get(join(at, 'id'));
  return {
    fill: (id, at) => [[join(at, 'id'), id]],
    read: (at) => (isUuid(chosen(at)) ? chosen(at) : sheet.fault(join(at, 'id'), label, 'isIn')),
    show(at, before) {
      const ids = new Set([...sheet.choices.outsiders.map(({ id }) => id), ...(before ? [before] : [])]);
      const options = [['', sheet.words.choose] as const, ...[...ids].map((id) => [id, sheet.visit.name(id)] as const)];
      return (
        <>
          <Select visit={sheet.visit} name={join(at, 'id')} label={label} value={chosen(at)} options={options} />
          <AddOne sheet={sheet} at={at} what="external" />
        </>
      );
    },
  };
}

/** The states of proposals that have been submitted and may still be enacted. */
const PENDING: readonly ProposalState[] = [
  'submitted',
  'deliberation',
  'needs-rebase',
  'frozen',
  'voting',
  'polls-closed',
  'canvass',
  'voting-closed',
  'unsealing',
  'contestable',
  'timelocked',
  'vetoed',
  'override-voting',
  'passed',
];
const NEWEST = { order: 'newest', limit: 50 } as const;
const MOST_REQUIRED = 10;

/** Chooses the proposals that this one depends on. Hidden if there are none to choose from. */
export function requirements(sheet: Sheet): Input<readonly string[]> {
  const {
    visit: { viewer, params },
    choices: { governance },
    words,
  } = sheet;
  const asked = { ...words.voting.requires, isOptional: true };
  const offered = (at: string): Named[] => {
    const pending = PENDING.flatMap((state) => governance.proposal.list({ where: { state }, ...NEWEST }).rows);
    const drafts = governance.proposal.find({
      where: { proposer: viewer.person ?? '', state: 'draft' },
      ...NEWEST,
    }).rows;
    const ids = new Set([...[...pending, ...drafts].map(({ key }) => key), ...sheet.keysUnder(at)]);
    return [...ids].flatMap((id) => {
      const row = id === params['proposal'] ? undefined : proposalFor(governance, viewer, id);
      return row ? [{ id, name: row.title }] : [];
    });
  };
  const boxes = ticks(sheet, asked, { of: [] });
  return {
    ...boxes,
    read(at, before) {
      const ids = boxes.read(at, before);
      return ids && ids.length > MOST_REQUIRED ? sheet.fault(at, asked.label, 'max', MOST_REQUIRED) : ids;
    },
    show(at) {
      const of = offered(at);
      return of.length > 0 && ticks(sheet, asked, { of }).show(at);
    },
  };
}

/** The chronicler has no powers yet, so that role is offered only if the text already names it. */
export const roleOptions = ({ words }: Sheet, before: readonly Role[] = []): Options<Role> =>
  ROLES.filter((role) => role !== 'chronicler' || before.includes(role)).map((role) => [role, ...words.roles[role]]);

export function roles(sheet: Sheet, asked: Asked): Input<readonly Role[]> {
  const some = (before?: readonly Role[]) =>
    ticks(sheet, asked, { of: roleOptions(sheet, before).map(([id, name]) => ({ id, name })) }) as Input<
      readonly Role[]
    >;
  return { ...some(), show: (at, before) => some(before).show(at) };
}

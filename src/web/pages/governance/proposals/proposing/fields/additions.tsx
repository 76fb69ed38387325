// Lets the writer name new materials and outside parties in the form. They are registered when the form is submitted.
import { publicityOf, registrablePartyKinds } from '#community';
import { RegisterParty } from '#community/parties/party.commands.ts';
import { nameKeyOf } from '#engine/kernel/names';
import { edgeRejections, rejectionOf, toValidatedCommand } from '#http';
import { Field } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import { FilledMaterial, toRegisterMaterialCommand } from '#web/pages/custody/lots/intake.form.ts';
import { findMeant, resolveName } from '#web/kit/typed-name.ts';
import { EditButton } from './groups.tsx';
import { fieldPath, type Problem, type Sheet } from './sheet.ts';

const ADDITIONS = ['material', 'external', 'carrier'] as const;
export type Addition = (typeof ADDITIONS)[number];

/**
 * The prefix for the fields that add a new material or party. It starts with an underscore, which no code or id does,
 * so it cannot clash with a checkbox's name.
 */
const additionFieldPrefix = (at: string, what: Addition): string => fieldPath(at, `_${what}`);
const NEW_NAME = new RegExp(`^(.+)\\._(${ADDITIONS.join('|')})\\.name$`);

export const existingChoicesFor = ({ choices }: Sheet, what: Addition): readonly Named[] =>
  what === 'material' ? choices.materials : choices.outsiders;

const knownNamesFor = ({ choices: { known } }: Sheet, what: Addition) =>
  what === 'material' ? known.material : known.party;

const typedName = (sheet: Sheet, at: string, what: Addition): string =>
  sheet.get(fieldPath(additionFieldPrefix(at, what), 'name')).trim();

/**
 * Looks up the material or party whose name the writer typed into the "add" field, and returns its code or id.
 * Undefined until it is registered. A name that already exists matches the existing entry.
 */
export function findAddedId(sheet: Sheet, at: string, what: Addition): string | undefined {
  const typed = typedName(sheet, at, what);
  return typed === '' ? undefined : findMeant(sheet.visit, knownNamesFor(sheet, what), typed)?.id;
}

async function toRegistrationCommand(sheet: Sheet, at: string, what: Addition): Promise<object> {
  const name = typedName(sheet, at, what);
  const fields = additionFieldPrefix(at, what);
  const wasteCode = sheet.get(fieldPath(fields, 'wasteCode')).trim();
  try {
    if (what !== 'material') return await toValidatedCommand(RegisterParty, { kind: what, name });
    const body = { name, ...(wasteCode !== '' && { wasteCode }) };
    return toRegisterMaterialCommand(await toValidatedCommand(FilledMaterial, body), sheet.choices.materials);
  } catch (error) {
    const problems = rejectionOf(error)?.details['problems'] as readonly Problem[] | undefined;
    if (!problems) throw error;
    const label = sheet.words.adding[what].name;
    throw edgeRejections.MalformedRequest({
      problems: problems.map((one) => ({ ...one, label, property: fieldPath(fields, one.property) })),
    });
  }
}

/**
 * Builds one registration command for each distinct new name.
 * @param names the names of all the form's fields
 * @throws Rejection
 */
export function buildRegistrationCommands(sheet: Sheet, names: Iterable<string>): Promise<object[]> {
  const unknown = [...names].flatMap((field) => {
    const [, at, what] = (NEW_NAME.exec(field) ?? []) as [string?, string?, Addition?];
    if (!at || !what) return [];
    const typed = typedName(sheet, at, what);
    if (typed === '' || resolveName(sheet.visit, knownNamesFor(sheet, what), typed)) return [];
    return [[`${what === 'material'} ${nameKeyOf(typed)}`, { at, what }] as const];
  });
  const distinct = unknown.filter(([name], n) => unknown.findIndex(([other]) => other === name) === n);
  return Promise.all(distinct.map(([, { at, what }]) => toRegistrationCommand(sheet, at, what)));
}

function mayAdd({ visit: { viewer } }: Sheet, what: Addition): boolean {
  if (what !== 'material') return registrablePartyKinds(viewer.roles).includes(what);
  return viewer.roles.includes('steward') || viewer.roles.includes('keeper');
}

export interface AdditionLabels {
  readonly title: string;
  readonly name: string;
}

/** The fields for adding a material or party. They are not folded away if there is nothing else to choose. */
export function AdditionFields({
  sheet,
  at,
  what,
  labels,
  isOnlyWay = what === 'material' && sheet.choices.materials.length === 0,
}: {
  readonly sheet: Sheet;
  readonly at: string;
  readonly what: Addition;
  /** For a form that has its own word for what is added, such as "buyer". */
  readonly labels?: AdditionLabels | undefined;
  readonly isOnlyWay?: boolean;
}) {
  const { visit } = sheet;
  const words = { ...sheet.words.adding[what], ...labels };
  const fields = additionFieldPrefix(at, what);
  const isPending = findAddedId(sheet, at, what) === undefined;
  const field = (name: string) => ({
    visit,
    name: fieldPath(fields, name),
    value: isPending ? sheet.get(fieldPath(fields, name)) : '',
    autocomplete: 'off',
  });
  const { wasteCode, wasteCodeHint } = visit.words.materials.intake;
  const body = mayAdd(sheet, what) ? (
    <>
      <Field
        {...field('name')}
        label={words.name}
        hint={words.hint}
        publicWhen={what === 'material' || publicityOf(visit.community).names ? 'always' : 'enacted'}
        autofocus={sheet.isJustAdded(fields)}
      />
      {what === 'material' && (
        <details class="add-one" open={field('wasteCode').value !== ''}>
          <summary>{visit.words.frame.more}</summary>
          <Field {...field('wasteCode')} label={wasteCode} hint={wasteCodeHint} class="f few" />
        </details>
      )}
      <div class="acts">
        <EditButton edit={[[fieldPath(fields, 'now'), '']]}>{sheet.words.adding.now}</EditButton>
      </div>
    </>
  ) : (
    <p class="ask-them">{words.whoCan}</p>
  );
  if (isOnlyWay) return body;
  return (
    <details class="add-one" open={sheet.isJustAdded(fields) || (isPending && !sheet.isBlank(fields))}>
      <summary>{words.title}</summary>
      {body}
    </details>
  );
}

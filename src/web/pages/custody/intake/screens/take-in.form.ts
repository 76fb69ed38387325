// Defaults and validation for the intake form.
import { toCheckResult, validateText } from './controls.tsx';
import { materialCodeOf } from './material-code.ts';
import { areCompatibleUnits, exceeds, isAboveZero, minus } from './sums.ts';
import type { Screen } from './formats.ts';
import { NEW_NAME_OPTION, type CheckResult, type Draft, type Fields, type Yard, type YardLot } from './yard.ts';

export const INTAKE_UNITS = ['KGM', 'TNE', 'LTR', 'MTQ', 'H87'] as const;

/** The placeholder option in the list of sources. It cannot be empty, because the empty value means a new source. */
export const UNCHOSEN = ':unchosen';

/** Stands for a heap until the material is known, which without JavaScript is only when the form arrives. */
export const USUAL_HEAP = ':usual';

/** The fields that a link to the form can fill in. */
const LINKED_FIELDS = [
  'amount',
  'unit',
  'material',
  'broughtBy',
  'newSource',
  'into',
  'place',
  'custodian',
  'owner',
  'when',
  'earlier',
  'opening',
];

export const readLinkedFields = (query: Fields): Fields =>
  Object.fromEntries(Object.entries(query).filter(([name]) => LINKED_FIELDS.includes(name)));

const selectedUnit = (fields: Fields) => INTAKE_UNITS.find((unit) => unit === fields['unit']) ?? 'KGM';

/**
 * How many heaps to list before a material is chosen. They can be of any material, because without JavaScript the list
 * cannot update when one is chosen.
 */
const FIRST_HEAPS = 30;

export const isFilled = ({ quantity }: YardLot): boolean => isAboveZero(quantity);

/**
 * The heaps that the load in the form could be added to. Heaps on hold are left out, because nothing can be added to
 * them.
 */
function heapsThatCanTakeLoad(yard: Yard, fields: Fields): readonly YardLot[] {
  const lots = yard.lots.filter(({ hold }) => !hold);
  const filledFirst = [...lots.filter(isFilled), ...lots.filter((lot) => !isFilled(lot))];
  if (!fields['material']) return filledFirst.slice(0, FIRST_HEAPS);
  return filledFirst.filter(
    ({ material, quantity }) =>
      material === fields['material'] && areCompatibleUnits(quantity.unit, selectedUnit(fields)),
  );
}

/** The heap that such a load went to last time. A member's load never goes to somebody's private heap unasked. */
function findUsualHeap(yard: Yard, fields: Fields): string | undefined {
  const isShared = ({ owner }: YardLot) => owner !== yard.keeper.id && yard.owners.some(({ id }) => id === owner);
  const fitting = heapsThatCanTakeLoad(yard, fields).filter((heap) => !fields['broughtBy'] || isShared(heap));
  const recent = fields['broughtBy'] ? [...yard.memberHeaps, ...yard.heaps] : yard.heaps;
  return recent.find((heap) => fitting.some(({ id }) => id === heap));
}

/** An empty heap is listed only for a load that came earlier, unless it is the usual heap or already chosen. */
export function listHeapChoices(yard: Yard, fields: Fields): readonly YardLot[] {
  const kept = [fields['into'], fields['material'] && findUsualHeap(yard, fields)];
  return heapsThatCanTakeLoad(yard, fields).filter(
    (heap) => isFilled(heap) || fields['when'] || kept.includes(heap.id),
  );
}

/**
 * Whether a load's custodian defaults to the party that runs its place. True for keepers, who act for every facility.
 */
export const custodianFollowsPlace = ({ custodians, owners }: Yard): boolean => custodians[0]?.id === owners[0]?.id;

function defaultCustodianAt({ places, custodians, keeper }: Yard, place: string | undefined): string | undefined {
  const host = places.find(({ id }) => id === place)?.party;
  return (custodians.find(({ id }) => id === host && id !== keeper.id) ?? custodians[0])?.id;
}

/** The chosen or newly named material. A typed name is sent along, since only the server knows former names. */
function readMaterialFields({ materials }: Yard, fields: Fields): Pick<Draft, 'material' | 'newMaterial'> {
  if (fields['material'] !== NEW_NAME_OPTION) return { material: fields['material'] ?? '' };
  const name = fields['newMaterial']?.trim();
  if (!name) return { material: '' };
  const wasteCode = fields['wasteCode']?.trim() || undefined;
  return { material: materialCodeOf(name, materials), newMaterial: { name, wasteCode } };
}

/** Fills empty fields with the values used last time, except for the member and the source, which change from load to load. */
export function withIntakeDefaults(yard: Yard, typed: Fields): Fields {
  const isNew = typed['material'] === NEW_NAME_OPTION || yard.materials.length === 0;
  const only = yard.materials.length === 1 ? yard.materials[0] : undefined;
  const chosen = yard.materials.find(({ id }) => id === (typed['material'] ?? only?.id));
  const material = isNew ? undefined : chosen;
  const custodian = typed['custodian'] ?? (custodianFollowsPlace(yard) ? '' : yard.custodians[0]?.id);
  const holder = custodian || yard.custodians[0]?.id;
  const firstPlaceOfParty = (host?: string) => yard.places.find(({ party }) => party === host)?.id;
  const place =
    firstPlaceOfParty(holder) ?? (holder === yard.keeper.id ? firstPlaceOfParty(yard.owners[0]?.id) : undefined);
  const known = yard.sources.find((name) => name === typed['newSource']);
  const source = known ?? (yard.sources.length > 0 && !typed['newSource'] ? UNCHOSEN : '');
  const defaults = { unit: material?.unit ?? 'KGM', source, place, custodian, owner: yard.owners[0]?.id };
  const fields = { ...defaults, ...typed };
  const code = isNew ? NEW_NAME_OPTION : material?.id;
  const fitting = heapsThatCanTakeLoad(yard, { ...fields, material: code }).map(({ id }) => id);
  const undecided = yard.namesMembers && !isNew ? USUAL_HEAP : '';
  const usual = material ? findUsualHeap(yard, { ...fields, material: code }) : undecided;
  const into = ['', ...fitting].find((id) => id === typed['into']) ?? usual;
  return { ...fields, material: code, into: into ?? '' };
}

export function calculateWeights({ yard, say }: Screen, fields: Fields) {
  const unit = selectedUnit(fields);
  const isWeighed = areCompatibleUnits(unit, 'KGM');
  const gross = say.read(fields['amount'], unit);
  const listed = yard.tares.find(({ id }) => id === fields['tare'])?.mass;
  const tare = isWeighed ? (fields['tare'] === 'other' ? say.read(fields['otherTare'], unit) : listed) : undefined;
  const net = gross && tare ? minus(gross, tare) : gross;
  const limit = yard.materials.find(({ id }) => id === fields['material'])?.limits[unit];
  // The checkbox's value is the amount being confirmed, so changing the amount clears the confirmation.
  const question =
    net && limit && exceeds(net, limit.limit) ? { ...limit, answer: `${net.amount} ${unit}` } : undefined;
  return { unit, isWeighed, gross, tare, net: net && isAboveZero(net) ? net : undefined, question };
}

function checkWeight(screen: Screen, fields: Fields) {
  const { say } = screen;
  const { choose, tareTooHeavy, unconfirmed } = say.words.faults;
  const { unit, isWeighed, gross, tare, net, question } = calculateWeights(screen, fields);
  const lacksTare = isWeighed && Boolean(fields['tare']) && !tare;
  const whyNoNet = gross ? tareTooHeavy : say.noAmount(fields['amount'], unit);
  const faults = {
    amount: net ? undefined : whyNoNet,
    confirmed: question && fields['confirmed'] !== question.answer ? unconfirmed : undefined,
  };
  // Kept apart, because faults are listed in the form's order, and the tare stands further down.
  const tareFault =
    lacksTare &&
    (fields['tare'] === 'other' ? { otherTare: say.noAmount(fields['otherTare'], unit) } : { tare: choose });
  return { faults, tareFault, net, body: { quantity: gross, tare, confirmed: question && true } };
}

/** Six digits, with a star for hazardous waste. */
const WASTE_CODE = /^(\s*\d){6}\s*\*?$/;

function checkMaterial({ yard, say }: Screen, fields: Fields) {
  const { missing, choose, wasteCode } = say.words.faults;
  const { material, newMaterial } = readMaterialFields(yard, fields);
  const faults = {
    newMaterial: validateText(say, newMaterial?.name),
    ...(!material && (fields['material'] === NEW_NAME_OPTION ? { newMaterial: missing } : { material: choose })),
    wasteCode: newMaterial?.wasteCode && !WASTE_CODE.test(newMaterial.wasteCode) ? wasteCode : undefined,
  };
  return { faults, material, newMaterial };
}

/** A load that a member brought needs no source, and opening stock has neither. */
function checkSource({ say }: Screen, { source: listed, newSource = '', broughtBy, opening }: Fields) {
  if (opening) return { faults: {}, body: { isOpeningStock: true } };
  const source = listed || newSource.trim();
  const provenance = broughtBy && [UNCHOSEN, ''].includes(source) ? undefined : source;
  const faults = {
    source: provenance === UNCHOSEN ? say.words.faults.choose : undefined,
    newSource: listed ? undefined : validateText(say, provenance),
  };
  return { faults, body: { provenance, ...(broughtBy && { broughtBy }) } };
}

/** A load goes onto a heap, whose owner and custodian it gets, or becomes a lot of its own at a place. */
function checkDestination({ yard, say }: Screen, fields: Fields) {
  const into = fields['into'] === USUAL_HEAP ? findUsualHeap(yard, fields) : fields['into'];
  const heap = heapsThatCanTakeLoad(yard, fields).find(({ id }) => id === into);
  if (heap)
    return {
      lot: heap.id,
      body: { owner: heap.owner, custodian: heap.custodian, inCount: fields['inCount'] || 'ask' },
    };
  const { place, owner } = fields;
  const newPlace = place ? undefined : (fields['newPlace'] ?? '').trim();
  const custodian = fields['custodian'] || defaultCustodianAt(yard, place);
  const faults = { into: into ? say.words.faults.heap : undefined, newPlace: validateText(say, newPlace) };
  return { faults, newPlace, body: { owner, custodian, ...(place && { place }) } };
}

export function checkIntake(screen: Screen, fields: Fields): CheckResult {
  const weight = checkWeight(screen, fields);
  const { material, newMaterial, faults: materialFaults } = checkMaterial(screen, fields);
  const source = checkSource(screen, fields);
  const destination = checkDestination(screen, fields);
  return toCheckResult(
    { ...weight.faults, ...materialFaults, ...source.faults, ...weight.tareFault, ...destination.faults },
    weight.net && {
      kind: 'intake',
      material,
      quantity: weight.net,
      lot: destination.lot,
      newPlace: destination.newPlace,
      newMaterial,
      when: fields['when'] || undefined,
      body: { material, ...weight.body, ...source.body, ...destination.body },
    },
  );
}

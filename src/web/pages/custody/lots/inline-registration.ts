// Adding a material, a place or a buyer from within another form.
import { applyDecorators, Injectable } from '@nestjs/common';
import { IsUUID, ValidateIf } from 'class-validator';
import { RegisterParty } from '#community/parties/party.commands.ts';
import { findByName, nameTakenBy, resolveName, type NameAnswer } from '#web/kit/typed-name.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { materialCustodyView } from '#custody';
import { Commands, malformedField, toValidatedCommand, type Acting } from '#http';
import { defined, derivedId } from '#kernel';
import { IsText, Optional } from '#validation';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { type Named } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { loadNamesForNewMaterial, loadPartyNames, loadPlaceNames } from '../names/known-names.ts';
import { partyCommandId } from './refused-buyers.ts';
import { FilledMaterial, toRegisterMaterialCommand } from './intake.form.ts';
import { materialCodeOf, type Draft } from '../intake/screens/index.ts';
import { privateBuyersPartyId } from '../recorded-handovers/handover-options.ts';
import { countedAs, privateBuyersCommandId } from '#community';

export const IsIdOrNew = () =>
  applyDecorators(
    ValidateIf((_, value: string) => value !== NEW_OPTION),
    IsUUID(),
  );

/** What a `PlaceField` sends. */
export class ChosenPlace {
  @IsIdOrNew()
  readonly place!: string;

  @Optional()
  @IsText(200)
  readonly newPlace?: string;
}

export class ChosenRecipient {
  @IsIdOrNew()
  readonly to!: string;

  @Optional()
  @IsText(200)
  readonly newParty?: string;
}

export const mayEditCatalogue = ({ viewer: { roles } }: Visit): boolean =>
  roles.includes('keeper') || roles.includes('steward');

export const loadCatalogue = async (visit: Visit): Promise<Named[]> =>
  sortByName((await visit.read(materialCustodyView)).material.scan()).map(({ key, name }) => ({ id: key, name }));

/**
 * The party that a new place will belong to. An officer who holds community material stores it at a community place,
 * not at their own.
 */
export const ownerOfNewPlace = (
  visit: Visit,
  { custodian, owner }: { readonly custodian: string; readonly owner: string },
): string =>
  custodian === visit.viewer.person && owner === visit.community?.community && mayEditCatalogue(visit)
    ? owner
    : custodian;

/** @throws Rejection MalformedRequest, which highlights the field when the form is shown again */
export function requireName(property: string, name: string | undefined): string {
  if (name?.trim()) return name.trim();
  throw malformedField(property, `${property} is missing`, 'missing');
}

/**
 * The catalogue, preceded by each of these typed names that means a material in it. So `materialCodeOf` finds them.
 * @throws Rejection NameInDoubt
 */
export async function loadCatalogueWith(visit: Visit, typed: readonly string[], answer?: NameAnswer): Promise<Named[]> {
  const known = await loadNamesForNewMaterial(visit);
  const meant = typed.flatMap((name) => {
    const id = resolveName(visit, known, name, answer)?.id;
    return id === undefined ? [] : [{ id, name }];
  });
  return [...meant, ...known.entries];
}

/**
 * Registers a material, place or party that somebody names in another form, and returns its id or code. A name that is
 * already there means that entry, so its rules apply, and a rejected form can safely be resubmitted.
 */
@Injectable()
export class InlineRegistration {
  constructor(
    private readonly commands: Commands,
    private readonly visits: Visits,
  ) {}

  async findOrAddMaterial(
    visit: Visit,
    acting: Acting,
    typed: NonNullable<Draft['newMaterial']>,
    answer?: NameAnswer,
  ): Promise<string> {
    const filled = await toValidatedCommand(FilledMaterial, defined({ ...typed }));
    const catalogue = await loadCatalogueWith(visit, [filled.name], answer);
    const material = materialCodeOf(filled.name, catalogue);
    if (!catalogue.some(({ id }) => id === material)) await this.addMaterial(acting, material, filled);
    return material;
  }

  async addMaterial(acting: Acting, material: string, filled: FilledMaterial): Promise<void> {
    const command = Object.assign(toRegisterMaterialCommand(filled), { material });
    await this.runInOwnName(command, acting, derivedId(acting.commandId, `material ${material}`));
  }

  async findOrAddPlace(visit: Visit, acting: Acting, name: string, party: string): Promise<string> {
    const known = findByName(await loadPlaceNames(visit, party), name);
    const command = Object.assign(new RegisterPlace(), { name, party });
    return known?.id ?? this.runInOwnName(command, acting, derivedId(acting.commandId, 'place'));
  }

  async resolvePlace(visit: Visit, acting: Acting, { place, newPlace }: ChosenPlace, host: string): Promise<string> {
    return place === NEW_OPTION ? this.findOrAddPlace(visit, acting, requireName('newPlace', newPlace), host) : place;
  }

  /**
   * Returns the recipient's id, and registers the recipient if it is new. That includes the single party that stands
   * for all private buyers, the first time it is chosen.
   */
  async resolveRecipient(
    visit: Visit,
    acting: Acting,
    { to, newParty }: ChosenRecipient,
    answer?: NameAnswer,
  ): Promise<string> {
    if (to === privateBuyersPartyId(visit) && !visit.people.party.get(to)) {
      const name = visit.communityWords.custody.sales.privateBuyers;
      const shared = Object.assign(new RegisterParty(), { kind: 'external', name });
      return this.runInOwnName(shared, acting, privateBuyersCommandId(visit.community?.community));
    }
    if (to !== NEW_OPTION) return countedAs(visit.people, to);
    const name = requireName('newParty', newParty);
    const names = await loadPartyNames(visit);
    const namesake = findByName(names, name);
    // A sale must not go to a facility of ours unasked.
    const isOurs = namesake && visit.people.party.get(namesake.id)?.kind === 'facility';
    if (isOurs && answer !== null) throw nameTakenBy(namesake, names, name);
    const known = namesake ?? resolveName(visit, names, name, answer);
    const command = Object.assign(new RegisterParty(), { kind: 'external', name });
    return known?.id ?? this.runInOwnName(command, acting, partyCommandId(acting.commandId));
  }

  /** Runs the command in the actor's own name, even if the form acts on behalf of a party. */
  private async runInOwnName(command: object, { actor, dryRun }: Acting, commandId: string): Promise<string> {
    await this.visits.waitForViews(await this.commands.run(command, { actor, commandId, ...defined({ dryRun }) }));
    return derivedId(commandId);
  }
}

// The parties, materials and places that a typed name may mean, and whether a vote restricts them.
import { materialsNamedIn, type Clause } from '#community';
import { materialCustodyView, maySeePlace } from '#custody';
import { activeBarriers, mandatesView, protocolStatusView } from '#governance';
import type { KnownName, KnownNames } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { loadKeepingRules, quoteTitles } from '../enforcement/warnings.ts';

const listed = (ids: readonly string[] | string): readonly string[] => (typeof ids === 'string' ? [] : ids);

/** An exception restricts nobody, so it is left out. */
const partiesRestrictedBy = (clause: Clause): readonly string[] =>
  clause.kind === 'untouchable' ? [...listed(clause.parties), ...(clause.quotas ?? []).map(({ party }) => party)] : [];

async function readRules(visit: Visit) {
  const { protocol } = await visit.read(protocolStatusView);
  return {
    clauses: [...protocol.scan()].flatMap(({ clauses }) => clauses),
    barriers: activeBarriers(await visit.read(mandatesView), visit.now).map(({ scope }) => scope),
  };
}

/** A retired party's name is free again, but that of a double means the party that it was joined to. */
export async function loadPartyNames(visit: Visit): Promise<KnownNames> {
  const { clauses, barriers } = await readRules(visit);
  const named = [...clauses.flatMap(partiesRestrictedBy), ...barriers.flatMap(({ parties }) => listed(parties))];
  const restricted = new Set(named.flatMap((id) => [id, ...(visit.people.party.get(id)?.affiliates ?? [])]));
  const parties = [...visit.people.party.scan()];
  const doubles = Map.groupBy(parties, ({ joinedTo }) => joinedTo);
  const entries = parties
    .filter(({ standing }) => standing !== 'retired')
    .map(({ key: id, name, formerNames, standing }): KnownName => {
      const otherNames = (doubles.get(id) ?? []).flatMap((double) => [double.name, ...double.formerNames]);
      const rule = restricted.has(id) ? 'rule' : undefined;
      const restriction = standing === 'expelled' ? 'expulsion' : rule;
      return { id, name, formerNames: [...formerNames, ...otherNames], href: `/parties/${id}`, restriction };
    });
  return { kind: 'party', entries };
}

export async function loadMaterialNames(visit: Visit): Promise<KnownNames> {
  const { clauses, barriers } = await readRules(visit);
  const restricted = new Set([
    ...clauses.flatMap(materialsNamedIn),
    ...barriers.flatMap(({ materials }) => listed(materials)),
  ]);
  const { material } = await visit.read(materialCustodyView);
  const entries = Array.from(material.scan(), ({ key: id, name, formerNames }): KnownName => {
    return { id, name, formerNames, href: `/materials/${id}`, restriction: restricted.has(id) ? 'rule' : undefined };
  });
  return { kind: 'material', entries };
}

/**
 * For a form that adds or renames a material without a vote. It also knows which rules that material would escape.
 * @param renamed its code. A new one has none, so only the rules on all materials cover it.
 */
export async function loadNamesForNewMaterial(visit: Visit, renamed = ''): Promise<KnownNames> {
  const { kind, entries } = await loadMaterialNames(visit);
  const keeping = await loadKeepingRules(visit);
  const own = keeping(renamed);
  const withRules = (one: KnownName) => ({ ...one, keptBy: quoteTitles(visit, keeping(one.id), own) });
  return { kind, entries: entries.map((one) => (one.restriction ? withRules(one) : one)) };
}

/** Two parties can each have a shed. */
export async function loadPlaceNames(visit: Visit, party: string): Promise<KnownNames> {
  const { place } = await visit.read(materialCustodyView);
  const visible = [...place.scan({ party })].filter((row) => maySeePlace(visit.viewer, row));
  const entries = visible.map(({ key: id, name, formerNames }) => ({ id, name, formerNames, href: `/places/${id}` }));
  return { kind: 'place', entries };
}

// Names materials and parties as an imported protocol file does. Looking them up in our own records would give wrong
// names, or could reveal a facility's location.
import type { FileParty, ProtocolFile } from '#chronicle/adoption';
import type { Visit } from '#web/visit.ts';

/** An unnamed party is numbered within its kind, as in `Facility 2`. */
export function partyName({ words }: Visit, { parties }: ProtocolFile, party: FileParty): string {
  const unnamed = parties.filter(({ kind, name }) => kind === party.kind && name === undefined);
  return party.name ?? words.adoption.unnamed[party.kind]({ number: unnamed.indexOf(party) + 1 });
}

/** A copy of the visit that uses the file's names, for passing to `clauseInWords`. */
export function withFileNames(visit: Visit, file: ProtocolFile): Visit {
  const parties = new Map(file.parties.map((one) => [one.party, partyName(visit, file, one)]));
  const materials = new Map(file.materials.map(({ material, name }) => [material, name]));
  return visit.withNames(
    (id) => parties.get(id) ?? '',
    (code) => materials.get(code),
  );
}

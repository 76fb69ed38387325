// A protocol file in words, with the names that the file gives: ours would be wrong, or would give a place away.
import type { FileParty, ProtocolFile } from '../index.ts';
import type { Visit } from '#web/visit.ts';

/** A party without a name is numbered among those of its kind: `Facility 2`. */
export function partyName({ words }: Visit, { parties }: ProtocolFile, party: FileParty): string {
  const unnamed = parties.filter(({ kind, name }) => kind === party.kind && name === undefined);
  return party.name ?? words.adoption.unnamed[party.kind](unnamed.indexOf(party) + 1);
}

/** The same visit, for `clauseInWords` on the file's clauses. */
export function namingFrom(visit: Visit, file: ProtocolFile): Visit {
  const parties = new Map(file.parties.map((one) => [one.party, partyName(visit, file, one)]));
  const materials = new Map(file.materials.map(({ material, name }) => [material, name]));
  return visit.naming(
    (id) => parties.get(id) ?? '',
    (code) => materials.get(code),
  );
}

// Warns anyone adding a material that protocols match materials by code, so a similar one under a new name is not
// covered.
import { materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import type { Visit } from '#web/visit.ts';

/** Returns undefined if no protocol in force names a material. */
export async function loadProtectedMaterialsHint(visit: Visit): Promise<string | undefined> {
  const [{ protocol }, { material }] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(materialCustodyView),
  ]);
  const clauses = [...protocol.scan()].flatMap((row) => row.clauses);
  const codes = new Set(clauses.flatMap(({ materials }) => (typeof materials === 'string' ? [] : materials)));
  const { materials: said, custody } = visit.words;
  const names = [...codes].map((code) => said.quoted({ text: material.get(code)?.name ?? code }));
  return names.length === 0 ? undefined : custody.intake.takeIn.notCovered({ names: visit.say.list(names) });
}

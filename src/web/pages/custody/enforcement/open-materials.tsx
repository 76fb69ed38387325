// The materials that an outside party can ask for.
import { materialCustodyView } from '#custody';
import { mandatesView, protocolStatusView } from '#governance';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import type { Visit } from '#web/visit.ts';
import { findRefusingRules } from '#custody/enforcement/requestable-materials.ts';

const MAX_MATERIALS = 500;

export type Materials = readonly { readonly code: string; readonly name: string }[];

/** The catalogue, with the ids of the rules that would refuse each material to the party. */
export async function listMaterialsFor(visit: Visit, party: string) {
  const { material } = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const refusing = findRefusingRules(party, governance, await visit.read(mandatesView), visit.now);
  return material
    .list({ limit: MAX_MATERIALS })
    .rows.map(({ key: code, name }) => ({ code, name, refusedBy: refusing(code) }));
}

export const listMaterialsOpenTo = async (visit: Visit, party: string): Promise<Materials> =>
  (await listMaterialsFor(visit, party)).filter(({ refusedBy }) => refusedBy.length === 0);

export const MaterialList = ({ materials }: { readonly materials: Materials }) => (
  <>
    <MaterialPatterns codes={materials.map(({ code }) => code)} />
    <ul class="stuff">
      {materials.map(({ code, name }) => (
        <li>
          <MaterialSwatch code={code} />
          {name}
        </li>
      ))}
    </ul>
  </>
);

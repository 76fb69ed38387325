// The materials that an outside party can ask for.
import { materialCustodyView } from '#custody';
import { mandatesView, protocolStatusView } from '#governance';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import type { Visit } from '#web/visit.ts';
import { listRequestableMaterials } from '../requestable-materials.ts';

const MAX_MATERIALS = 500;

export type Materials = readonly { readonly code: string; readonly name: string }[];

export async function listMaterialsOpenTo(visit: Visit, party: string): Promise<Materials> {
  const catalogue = (await visit.read(materialCustodyView)).material.list({ limit: MAX_MATERIALS }).rows;
  const governance = await visit.read(protocolStatusView);
  const mandates = await visit.read(mandatesView);
  const codes = catalogue.map(({ key }) => key);
  const open = new Set(listRequestableMaterials(party, codes, governance, mandates, visit.now));
  return catalogue.filter(({ key }) => open.has(key)).map(({ key, name }) => ({ code: key, name }));
}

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

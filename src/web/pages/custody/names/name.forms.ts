// The forms that correct a material's name, a place's name, and a load's source.
import { assertNameIsFree } from '#web/kit/typed-name.ts';
import { maySeePlace } from '#custody/heaps';
import { lotById, materialCustodyView } from '#custody';
import { CorrectSource, RenameMaterial, RenamePlace } from '#custody/names/name.commands.ts';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { formatLotName } from '../lots/naming.ts';
import { loadNamesForNewMaterial, loadPlaceNames } from './known-names.ts';

/** A name that is not in use, for the dry run that checks whether the reader may rename at all. */
const SAMPLE = '?';

export const materialNameForm = commandForm(RenameMaterial, {
  path: 'materials/:material/name',
  async subject(visit) {
    const code = visit.params['material'] ?? '';
    const { name } = (await visit.read(materialCustodyView)).material.get(code) ?? notFound('material', code);
    return { title: name, href: `/materials/${code}` };
  },
  text: (words) => words.custody.names.material,
  saved: ({ title }) => ({ name: title }),
  sample: () => ({ name: SAMPLE }),
  async check({ material, name }, _, visit) {
    // The steward who proposed this name has been asked about it.
    const isProposed = (await visit.read(materialCustodyView)).renaming.get(material)?.name === name;
    if (!isProposed) assertNameIsFree(visit, await loadNamesForNewMaterial(visit, material), name, material);
  },
});

export const placeNameForm = commandForm(RenamePlace, {
  path: 'places/:place/name',
  async subject(visit) {
    const id = visit.params['place'] ?? '';
    const place = (await visit.read(materialCustodyView)).place.get(id);
    return place && maySeePlace(visit.viewer, place)
      ? { title: place.name, href: `/places/${id}`, party: place.party }
      : notFound('place', id);
  },
  text: (words) => words.custody.names.place,
  saved: ({ title }) => ({ name: title }),
  sample: () => ({ name: SAMPLE }),
  check: async ({ place, name }, { party }, visit) =>
    assertNameIsFree(visit, await loadPlaceNames(visit, party), name, place),
});

export const sourceForm = commandForm(CorrectSource, {
  path: 'lots/:lot/source',
  async subject(visit) {
    const id = visit.params['lot'] ?? '';
    const { provenance } = lotById(await visit.read(materialCustodyView), visit.viewer, id) ?? notFound('lot', id);
    return { title: formatLotName(visit, id), href: `/lots/${id}`, provenance };
  },
  text: (words) => words.custody.names.source,
  saved: ({ provenance }) => ({ provenance }),
  sample: () => ({ provenance: SAMPLE }),
});

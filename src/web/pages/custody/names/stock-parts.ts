// What renaming adds to the reader's tasks.
import { materialCustodyView } from '#custody';
import type { StockParts } from '../lots/custody-pages.ts';

export const namesParts: StockParts = {
  async tasks(visit) {
    const { viewer, words } = visit;
    if (!viewer.roles.includes('steward')) return [];
    const { material, renaming } = await visit.read(materialCustodyView);
    return [...renaming.scan()]
      .filter(({ by }) => by !== viewer.person)
      .map(({ key, name, by }) => ({
        kind: 'material-names',
        urgency: 'normal',
        title: words.custody.names.proposed({
          who: visit.name(by),
          oldName: material.get(key)?.name ?? key,
          newName: name,
        }),
        href: `/materials/${key}`,
        action: words.materials.waits.confirm,
      }));
  },
};
